import Type from 'typebox'
import type { MemberRole } from '../../lists/access.ts'
import { GUEST_LINK_DAYS } from '../../lists/sharing/invitations.ts'
import { defineForm } from '../../shared/form-schema.ts'

/** What the page offers, in days; the first is what it suggests. */
export const INVITATION_EXPIRY_DAYS = [7, 1, 30] as const

/** The same for links of guests. Each has an end: a paper gets lost, and nobody remembers what it opens. */
export const GUEST_LINK_EXPIRY_DAYS = [GUEST_LINK_DAYS, 30, 7] as const

/** The forms that make a link; `guest` is that for who has no account. */
export const inviteForm = defineForm(Type.Object({}), { hidden: ['operation', 'role', 'days', 'many', 'guest'] })

/** Buttons about a member or a link. */
export const sharingActionForm = defineForm(Type.Object({}), { hidden: ['operation', 'id', 'role'] })

export const isMemberRole = (raw: unknown): raw is MemberRole => raw === 'writer' || raw === 'reader'
