import type { FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import type { Sharing } from '../../lists/sharing/service.ts'
import { safeNext } from './require-login.ts'

/** Whether somebody may have a new account: with `SIGNUP=closed` who was invited to a list, and is on the way there. */
export const signupDoor =
  ({ signup }: Pick<Config, 'signup'>, { findInvitation }: Pick<Sharing, 'findInvitation'>) =>
  async ({ db }: FastifyRequest, next: unknown): Promise<boolean> => {
    if (signup === 'open') return true
    const [, token] = /^\/convite\/([\w-]{1,100})$/.exec(safeNext(next)) ?? []
    const invitation = token === undefined ? undefined : await findInvitation(db, token)
    return invitation !== undefined && invitation.closed === undefined
  }
