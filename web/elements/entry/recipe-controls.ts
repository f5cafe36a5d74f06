// Renders what a preview has for a recipe, besides its ingredients. Each control has the recipe's key in `data-key`.

import { MAX_SERVINGS } from '../../../src/model/limits.ts'
import { parseWebUrl } from '../../../src/model/recipes/recipe.ts'
import { MAX_TEXT_FIELD_LENGTH } from '../../../src/shared/text.ts'
import { createElement } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import { fitsList, type PreviewRecipe } from './preview-recipes.ts'
import { createParent, createUserText, type PreviewRow } from './preview-rows.ts'
import { isOnList } from './take-off.ts'

function createControl<Tag extends 'button' | 'input'>(tag: Tag, name: string, { key }: PreviewRecipe) {
  const control = Object.assign(createElement(tag), { name })
  control.dataset.key = key
  return control
}

function createButton(recipe: PreviewRecipe, name: string, sign: string, label: string, value = ''): HTMLElement {
  const button = Object.assign(createControl('button', name, recipe), { className: 'second', textContent: sign, value })
  button.setAttribute('aria-label', label)
  return button
}

function createTitleRow(recipe: PreviewRecipe): HTMLElement {
  const { url } = recipe
  const title = recipe.title || t('recipe.untitled')
  const name = createUserText(title, 'strong')
  const link =
    parseWebUrl(url) &&
    Object.assign(createElement('a', 'link'), { href: url, target: '_blank', rel: 'noopener noreferrer' })
  link?.append(name)
  const close = createButton(recipe, 'close', '×', t('recipe.close', { title }))
  return createParent('li', 'servings recipe', link ?? name, close)
}

function createServingsRow(recipe: PreviewRecipe, count: number): HTMLElement {
  const format = (servings: number) => t('recipe.servings', { servings })
  const createStep = (sign: string, label: string, step: number) => {
    const next = Math.min(Math.max(count + step, 1), MAX_SERVINGS)
    return createButton(recipe, 'servings', sign, `${label}: ${format(next)}`, String(next))
  }
  const steps = [createStep('−', t('list.less'), -1), createStep('+', t('list.more'), 1)]
  return createParent('li', 'servings', createElement('span', 'count', format(count)), ...steps)
}

export function createRecipeRows(recipe: PreviewRecipe): PreviewRow[] {
  const { opened, servings, settings, firstLine } = recipe
  const rows: PreviewRow[] = opened ? [{ line: firstLine, text: '', row: createTitleRow(recipe) }] : []
  if (!servings) return rows
  return [
    ...rows,
    { line: servings.line, text: '', row: createServingsRow(recipe, settings.chosenServings ?? servings.count) }
  ]
}

const createTakeOffButton = (recipe: PreviewRecipe): HTMLElement =>
  createButton(recipe, 'take-off', t('recipe.takeOff'), `${t('recipe.takeOff')}: ${recipe.title}`)

/**
 * Creates *Keep this recipe*, and the field for its name. A recipe that is kept already can be taken off instead.
 * @param methodRemark what becomes of its method, if it has one
 */
export function createKeepControls(recipe: PreviewRecipe, index: number, methodRemark: string): HTMLElement[] {
  const { opened, settings } = recipe
  if (opened?.id) return isOnList(opened) ? [createTakeOffButton(recipe)] : []
  if (opened && !fitsList(opened)) return [createElement('p', 'hint', t('recipe.tooLong'))]
  const box = Object.assign(createControl('input', 'keep', recipe), { type: 'checkbox', checked: settings.keeps })
  const label = createElement('label')
  label.append(box, t('recipe.keep'))
  const choice = createElement('div', 'choices keep')
  choice.append(label)
  if (!settings.keeps) return [choice]
  const id = `recipe-name-${index}`
  const name = Object.assign(createControl('input', 'title', recipe), {
    id,
    value: settings.name,
    maxLength: MAX_TEXT_FIELD_LENGTH,
    dir: 'auto',
    autocomplete: 'off'
  })
  const field = createElement('div', 'field')
  field.append(Object.assign(createElement('label', '', t('recipe.name')), { htmlFor: id }), name)
  if (methodRemark) field.append(createElement('p', 'hint', methodRemark))
  return [choice, field]
}

export const createOwnDishButton = (): HTMLElement =>
  Object.assign(createElement('button', 'link', t('recipe.make')), { name: 'dish' })
