import type { FastifyInstance } from 'fastify'
import { addFollowUpAction } from './follow-up.ts'
import { type ListActionDeps, registerListAction } from './handler.ts'
import { labelsToShopsAction, mergeRowsAction, onlyHereAction, priceBasisAction } from './message-buttons.ts'
import { quantityAction } from './quantity.ts'
import { cookedAction, replaceRecipeAction, takeOffRecipeAction } from './recipes.ts'
import { clearBasketAction, legacyRemoveAction, removeAction } from './remove.ts'
import { tickAction } from './tick.ts'
import { timingAction } from './timing.ts'
import { undoAction } from './undo.ts'

const LIST_ACTIONS = [
  tickAction,
  quantityAction,
  timingAction,
  removeAction,
  clearBasketAction,
  undoAction,
  addFollowUpAction,
  labelsToShopsAction,
  onlyHereAction,
  mergeRowsAction,
  priceBasisAction,
  takeOffRecipeAction,
  cookedAction,
  replaceRecipeAction
]

export function registerListActionRoutes(scope: FastifyInstance, deps: ListActionDeps): void {
  for (const action of LIST_ACTIONS) registerListAction(scope, deps, action)
}

/** Registers the one action whose path is not below its list's. */
export function registerLegacyRemoveItemRoute(scope: FastifyInstance, deps: ListActionDeps): void {
  registerListAction(scope, deps, legacyRemoveAction)
}
