import type { FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import type { SharingService } from '../../lists/sharing/service.ts'
import { toSafeNextPath } from './require-login.ts'

/** Whether somebody may have a new account: with `SIGNUP=closed` who was invited to a list, and is on the way there. */
export const createSignupPolicy =
  ({ signup }: Pick<Config, 'signup'>, { findInvitation }: Pick<SharingService, 'findInvitation'>) =>
  async ({ db }: FastifyRequest, next: unknown): Promise<boolean> => {
    if (signup === 'open') return true
    const [, token] = /^\/convite\/([\w-]{1,100})$/.exec(toSafeNextPath(next)) ?? []
    const invitation = token === undefined ? undefined : await findInvitation(db, token)
    return invitation !== undefined && invitation.closed === undefined
  }
