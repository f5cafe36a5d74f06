import type { FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import type { SharingService } from '../../lists/sharing/service.ts'
import { toSafeRedirectPath } from './require-login.ts'

/**
 * Creates the check for whether a visitor may sign up. With `SIGNUP=closed`, only a visitor whose `next` URL is a valid
 * invitation may.
 */
export const createSignupPolicy =
  ({ signup }: Pick<Config, 'signup'>, { findInvitation }: Pick<SharingService, 'findInvitation'>) =>
  async ({ db }: FastifyRequest, next: unknown): Promise<boolean> => {
    if (signup === 'open') return true
    const [, token] = /^\/convite\/([\w-]{1,100})$/.exec(toSafeRedirectPath(next)) ?? []
    const invitation = token === undefined ? undefined : await findInvitation(db, token)
    return invitation !== undefined && invitation.closed === undefined
  }
