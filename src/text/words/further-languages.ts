// The languages whose words only their own users get. The browser build replaces this module with one that has only the
// language of its script (scripts/bundle.mjs).

import * as de from './de.ts'
import type { LanguageWords } from './index.ts'

export const FURTHER_WORDS: Readonly<Record<string, LanguageWords>> = { de }
