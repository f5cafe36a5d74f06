import Type from 'typebox'
import type { MemberRole } from '../../lists/access.ts'
import { GUEST_LINK_VALID_DAYS } from '../../lists/sharing/invitations.ts'
import { defineForm } from '../../shared/form-schema.ts'

/** The lifetimes offered for an invitation, in days. The first is the default. */
export const INVITATION_EXPIRY_DAY_CHOICES = [7, 1, 30] as const

/**
 * The lifetimes offered for a guest link, in days. Every link expires, because a printed one can be lost and forgotten.
 */
export const GUEST_LINK_EXPIRY_DAY_CHOICES = [GUEST_LINK_VALID_DAYS, 30, 7] as const

/** The form that creates an invitation link, or a guest link if `guest` is set. */
export const invitationOrGuestLinkForm = defineForm(Type.Object({}), {
  hidden: ['operation', 'role', 'days', 'many', 'guest', 'history']
})

/** The form of the buttons that act on a member or a link. */
export const sharingActionForm = defineForm(Type.Object({}), { hidden: ['operation', 'id', 'role', 'history'] })

/** The form of the button that withdraws a direct invitation. `id` is the invitee. */
export const withdrawInvitationForm = defineForm(Type.Object({}), { hidden: ['id', 'invitation'] })

/** The form of the buttons that accept or decline a direct invitation. `next` is the page that shows it. */
export const invitationReplyForm = defineForm(Type.Object({}), { hidden: ['id', 'next'] })

export const isWriterOrReaderRole = (raw: unknown): raw is MemberRole => raw === 'writer' || raw === 'reader'
