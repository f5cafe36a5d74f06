import type { FastifyRequest } from 'fastify'
import type { SignupPermit } from '../../accounts/signup.ts'
import type { Config } from '../../config/config.ts'
import type { SharingService } from '../../lists/sharing/service.ts'
import { toSafeRedirectPath } from './require-login.ts'

/**
 * Creates the function that returns a visitor's permit to sign up, if they have one. With `SIGNUP=closed`, that takes a
 * `next` URL which is a valid invitation. One for a single person creates a single account.
 */
export const createSignupPolicy =
  ({ signup }: Pick<Config, 'signup'>, { findInvitation }: Pick<SharingService, 'findInvitation'>) =>
  async ({ db }: FastifyRequest, next: unknown): Promise<SignupPermit | undefined> => {
    if (signup === 'open') return {}
    const [, token] = /^\/convite\/([\w-]{1,100})$/.exec(toSafeRedirectPath(next)) ?? []
    const invitation = token === undefined ? undefined : await findInvitation(db, token)
    if (!invitation || invitation.closed) return undefined
    return invitation.isReusable || invitation.signedUpAt === null ? { invitationId: invitation.id } : undefined
  }
