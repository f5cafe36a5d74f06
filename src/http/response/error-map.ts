import { MAX_TOKENS_PER_ACCOUNT } from '../../accounts/tokens/service.ts'
import type { I18nMessageParams, MessageKey } from '../../i18n/index.ts'
import { MAX_QUANTITY } from '../../model/amounts/quantity.ts'
import {
  MAX_INGREDIENT_LENGTH,
  MAX_INGREDIENTS,
  MAX_ITEMS_AFTER_UNDO,
  MAX_ITEMS_PER_LIST,
  MAX_JOINED_LISTS,
  MAX_LISTS_WITH_DELETED,
  MAX_MEMBERS_PER_LIST,
  MAX_OWN_AISLES,
  MAX_OWNED_LISTS,
  MAX_PICTURES_PER_ACCOUNT,
  MAX_PICTURES_PER_ITEM,
  MAX_RECIPES_PER_LIST,
  MAX_SHOPS_WITH_AISLE_ORDER,
  MAX_SHOPS_WITH_SORT_ORDER,
  MAX_VALID_LINKS_PER_LIST
} from '../../model/limits.ts'
import { MAX_ITEM_NAMES_PER_SHOP_ORDER } from '../../model/shops/item-order-from-trips.ts'
import { MAX_SUBSCRIPTIONS_PER_ACCOUNT } from '../../push/subscriptions/service.ts'
import { ApiProblem, type ApiProblemCode } from '../api/problem.ts'

export interface ErrorMapEntry {
  /** The API's problem code, whose status is in problem.ts. Omitted if the API cannot produce this reason. */
  problem?: ApiProblemCode
  /** The error code that page routes send in a JSON response, with status 409. */
  error?: string
  /** The key of the message that pages show to users. */
  key?: MessageKey
  /** Values for the placeholders in both texts. */
  params?: I18nMessageParams
}

/**
 * Maps each reason why a service rejects an operation to its API problem code and its page error. For a reason without
 * `error`, pages return 404.
 */
export const ERROR_MAP = {
  listNotFound: { problem: 'not_found' },
  notFound: { problem: 'not_found' },
  nothingToDo: { problem: 'not_found' },
  shopsTooLong: { error: 'invalid', key: 'shop.rename.tooLong' },
  keyReused: { problem: 'key_reused', error: 'operation_reused', key: 'lists.reused' },
  stale: { problem: 'precondition_failed' },
  conflict: { problem: 'precondition_failed', error: 'conflict', key: 'item.conflict' },
  uidTaken: { problem: 'id_taken' },
  duplicateUid: { problem: 'id_taken' },
  full: { problem: 'list_full', error: 'list_full', key: 'list.full', params: { max: MAX_ITEMS_PER_LIST } },
  outOfBounds: {
    problem: 'out_of_bounds',
    error: 'out_of_bounds',
    key: 'flash.outOfBounds',
    params: { max: MAX_QUANTITY }
  },
  otherCurrency: { problem: 'other_currency', error: 'other_currency', key: 'currency.other' },
  noteFull: { problem: 'other_currency', error: 'other_currency', key: 'currency.noteFull' },
  sameList: { problem: 'same_list', error: 'same_list', key: 'lists.sameList' },
  firstList: { problem: 'first_list', error: 'first_list', key: 'lists.first' },
  tooManyLists: {
    problem: 'lists_full',
    error: 'too_many_lists',
    key: 'lists.tooMany',
    params: { max: MAX_OWNED_LISTS }
  },
  tooManyDeleted: {
    problem: 'deleted_lists_full',
    error: 'too_many_deleted_lists',
    key: 'lists.tooManyDeleted',
    params: { max: MAX_LISTS_WITH_DELETED }
  },
  tooManyJoined: {
    problem: 'joined_lists_full',
    error: 'too_many_joined_lists',
    key: 'sharing.tooManyJoined',
    params: { max: MAX_JOINED_LISTS }
  },
  heirFull: { error: 'heir_full', key: 'sharing.heirFull' },
  tooManyShops: {
    problem: 'shops_full',
    error: 'too_many_shops',
    key: 'shops.tooMany',
    params: { max: MAX_SHOPS_WITH_SORT_ORDER }
  },
  tooManyAisles: {
    problem: 'aisles_full',
    error: 'aisles_full',
    key: 'problem.aisles_full.text',
    params: { max: MAX_OWN_AISLES }
  },
  tooManyAisleOrders: {
    problem: 'aisle_orders_full',
    error: 'aisle_orders_full',
    key: 'problem.aisle_orders_full.text',
    params: { max: MAX_SHOPS_WITH_AISLE_ORDER }
  },
  aisleNameTaken: { problem: 'aisle_name_taken', error: 'aisle_name_taken', key: 'problem.aisle_name_taken.text' },
  builtInAisle: { problem: 'built_in_aisle', error: 'built_in_aisle', key: 'problem.built_in_aisle.text' },
  aisleNotFound: { problem: 'not_found', error: 'aisle_not_found', key: 'aisles.notFound' },
  orderFull: { error: 'order_full', key: 'shops.orderFull', params: { max: MAX_ITEM_NAMES_PER_SHOP_ORDER } },
  tooManyTokens: { error: 'tokens_full', key: 'tokens.full', params: { max: MAX_TOKENS_PER_ACCOUNT } },
  tooManyPictures: {
    problem: 'item_pictures_full',
    error: 'too_many',
    key: 'picture.tooMany',
    params: { max: MAX_PICTURES_PER_ITEM }
  },
  accountFull: {
    problem: 'account_pictures_full',
    error: 'account_full',
    key: 'picture.accountFull',
    params: { max: MAX_PICTURES_PER_ACCOUNT }
  },
  ownerFull: {
    problem: 'account_pictures_full',
    error: 'account_full',
    key: 'picture.ownerFull',
    params: { max: MAX_PICTURES_PER_ACCOUNT }
  },
  invalidLink: { problem: 'invalid_link', error: 'invalid_link', key: 'problem.invalid_link.text' },
  linkNotAllowed: { problem: 'link_not_allowed', error: 'link_not_allowed', key: 'problem.link_not_allowed.text' },
  noRecipe: { problem: 'no_recipe', error: 'no_recipe', key: 'problem.no_recipe.text' },
  recipeTooLong: {
    problem: 'recipe_too_long',
    error: 'recipe_too_long',
    key: 'problem.recipe_too_long.text',
    params: { max: MAX_INGREDIENTS, length: MAX_INGREDIENT_LENGTH }
  },
  noPastedRecipe: { error: 'no_recipe', key: 'recipes.notInText' },
  recipesFull: {
    problem: 'recipes_full',
    error: 'recipes_full',
    key: 'problem.recipes_full.text',
    params: { max: MAX_RECIPES_PER_LIST }
  },
  recipeLinkTaken: { problem: 'recipe_link_taken', error: 'recipe_link_taken', key: 'problem.recipe_link_taken.text' },
  paymentChanged: { problem: 'overtaken', error: 'conflict', key: 'trips.changed' },
  paymentHidden: { problem: 'overtaken', error: 'overtaken', key: 'trips.hidden' },
  tripNotFound: { problem: 'not_found', error: 'trip_not_found', key: 'trips.notFound' },
  recipeNotFound: { problem: 'not_found', error: 'recipe_not_found', key: 'recipes.notFound' },
  recipeChanged: { problem: 'precondition_failed', error: 'conflict', key: 'recipes.changed' },
  tooManyRecipes: { problem: 'recipe_limit', error: 'recipe_limit', key: 'problem.recipe_limit.text' },
  siteRefused: { problem: 'site_refused', error: 'site_refused', key: 'problem.site_refused.text' },
  pageNotFound: { problem: 'page_not_found', error: 'page_not_found', key: 'problem.page_not_found.text' },
  siteFailed: { problem: 'site_failed', error: 'site_failed', key: 'problem.site_failed.text' },
  pageTooLarge: { problem: 'page_too_large', error: 'page_too_large', key: 'problem.page_too_large.text' },
  siteTimeout: { problem: 'site_timeout', error: 'site_timeout', key: 'problem.site_timeout.text' },
  used: { problem: 'invitation_closed', error: 'used', key: 'invited.used' },
  revoked: { problem: 'invitation_closed', error: 'revoked', key: 'invited.revoked' },
  expired: { problem: 'invitation_closed', error: 'expired', key: 'invited.expired' },
  notContact: { error: 'not_contact', key: 'sharing.notContact' },
  alreadyMember: { error: 'already_member', key: 'sharing.alreadyMember' },
  declined: { error: 'declined', key: 'sharing.declined' },
  invitationGone: { error: 'invitation_closed', key: 'received.gone' },
  tooManyMembers: {
    problem: 'members_full',
    error: 'too_many_members',
    key: 'sharing.full',
    params: { max: MAX_MEMBERS_PER_LIST }
  },
  tooManyInvitations: {
    problem: 'invitations_full',
    error: 'too_many_invitations',
    key: 'sharing.tooManyInvitations',
    params: { max: MAX_VALID_LINKS_PER_LIST }
  },
  tooManySubscriptions: {
    problem: 'subscriptions_full',
    error: 'too_many_subscriptions',
    key: 'problem.subscriptions_full.text',
    params: { max: MAX_SUBSCRIPTIONS_PER_ACCOUNT }
  },
  sharedComputer: { error: 'shared_computer', key: 'push.device.sharedComputer' },
  subscriptionGone: { error: 'subscription_gone', key: 'push.device.gone' },
  unusableSubscription: { error: 'unusable_subscription', key: 'push.device.unusable' },
  lastOwner: { problem: 'last_owner', error: 'last_owner', key: 'sharing.lastOwner' },
  undone: { problem: 'undone', error: 'undone', key: 'history.refused.undone' },
  tooOld: { problem: 'too_old', error: 'too_old', key: 'history.refused.tooOld' },
  beforeJoining: { problem: 'too_old', error: 'too_old', key: 'history.refused.beforeJoining' },
  overtaken: { problem: 'overtaken', error: 'overtaken', key: 'history.refused.overtaken' },
  undoFull: {
    problem: 'undo_limit',
    error: 'undo_limit',
    key: 'history.refused.undoFull',
    params: { max: MAX_ITEMS_AFTER_UNDO }
  },
  moved: { problem: 'moved', error: 'moved', key: 'history.refused.moved' }
} as const satisfies Record<string, ErrorMapEntry>

export type ServiceRejectionReason = keyof typeof ERROR_MAP

/** Returns the values for the placeholders in a problem code's texts, such as a limit. */
export const getProblemMessageParams = (code: ApiProblemCode): I18nMessageParams =>
  Object.values<ErrorMapEntry>(ERROR_MAP).find(({ problem }) => problem === code)?.params ?? {}

/**
 * Builds the API problem for a service's rejection.
 * @param current the resource's current state, for a client whose copy was stale
 */
export function problemForReason(reason: ServiceRejectionReason, current?: object): ApiProblem {
  const { problem, params }: ErrorMapEntry = ERROR_MAP[reason]
  if (problem === undefined) throw new Error(`${reason} has no API problem code`)
  return new ApiProblem(problem, { ...(params && { params }), ...(current && { current }) })
}
