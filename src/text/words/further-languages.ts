// The languages whose words only their own users get. The browser build replaces this module with one that has only the
// language of its script (scripts/bundle.mjs).

import * as de from './de.ts'
import type * as en from './en.ts'

/** A language leaves out the lists that it does not need. */
export type LanguageWords = { [Group in keyof typeof en]: Partial<(typeof en)[Group]> }

export const FURTHER_WORDS: Readonly<Record<string, LanguageWords>> = { de }
