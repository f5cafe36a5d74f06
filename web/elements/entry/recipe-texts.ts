import { recipeTexts as en } from '../../../src/i18n/en/recipes.ts'
import { recipeTexts as es } from '../../../src/i18n/es/recipes.ts'
import { recipeTexts as pt } from '../../../src/i18n/pt/recipes.ts'
import { fillPlaceholders, getPageLanguage, type MessageKey } from '../../shared/texts.ts'

/** These texts come with this script, because a first visit has no room for them. */
const texts = { pt, en, es }[getPageLanguage()] as Partial<Record<MessageKey, string>>

export const translateRecipeText = (key: MessageKey, params: Record<string, unknown> = {}): string =>
  fillPlaceholders(texts[key] ?? key, params)
