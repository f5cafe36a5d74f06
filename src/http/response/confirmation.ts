import type { FastifyReply } from 'fastify'
import { type MessageDescriptor, translateMessage } from '../../i18n/index.ts'
import { getRequestTranslator } from '../request/language.ts'
import type { FlashActionButton, FlashMessage } from './flash.ts'
import { type ActionJson, sendRedirect } from './respond.ts'

/** More buttons would not fit beside Undo on a phone. */
const MAX_BUTTONS = 3

/** What a user is told after an action on a list. */
export interface Confirmation {
  message: MessageDescriptor
  /** The version of the change that Undo reverts. Without it, there is no Undo. */
  undoVersion?: number | undefined
  /** The path of the list that has that change, if it is not the request's list. */
  undoBase?: string
  /** Further fields that Undo posts. */
  undoFields?: Record<string, string> | undefined
  /** The default is `success` if there is an Undo, and otherwise `info`. */
  kind?: FlashMessage['kind']
  /** Further buttons, the most urgent first. */
  buttons?: readonly (FlashActionButton | undefined)[]
  /** The version of the buttons' list. The default is `undoVersion`. */
  offeredVersion?: number | undefined
  /** Set if the message has a field for what was paid. */
  payment?: FlashMessage['payment']
  /** The default is the page of the request's list. */
  redirectTo?: string
  /** Builds the JSON response from the translated message. Without it, JSON clients are redirected too. */
  json?: ((message: string) => ActionJson) | undefined
  /** Gives the JSON response the status 201. */
  isCreated?: boolean
}

/** Redirects a browser to a page that shows the confirmation, or sends it as JSON. */
export function sendConfirmation(reply: FastifyReply, confirmation: Confirmation): unknown {
  const { request } = reply
  const { message, undoVersion, undoBase, undoFields, kind, buttons = [], redirectTo, json, isCreated } = confirmation
  const [action, ...moreActions] = buttons.filter(button => button !== undefined).slice(0, MAX_BUTTONS)
  const hasUndo = undoVersion !== undefined
  return sendRedirect(reply, {
    redirectTo: redirectTo ?? `${request.list.base}/`,
    flash: {
      kind: kind ?? (hasUndo ? 'success' : 'info'),
      ...message,
      ...(hasUndo && {
        undo: { path: `${undoBase ?? request.list.base}/anular`, version: undoVersion, fields: undoFields }
      }),
      ...(action && { action, shown: confirmation.offeredVersion ?? undoVersion }),
      ...(moreActions.length > 0 && { moreActions }),
      ...(confirmation.payment && { payment: confirmation.payment })
    },
    status: isCreated ? 201 : 200,
    json: json?.(translateMessage(getRequestTranslator(request), message))
  })
}
