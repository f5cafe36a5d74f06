import { recipeTexts as en } from '../../../src/i18n/en/recipes.ts'
import { recipeTexts as es } from '../../../src/i18n/es/recipes.ts'
import { recipeTexts as pt } from '../../../src/i18n/pt/recipes.ts'
import { findRecipeLink } from '../../../src/shared/share-target.ts'
import { fetchAccountJson } from '../../shared/account-request.ts'
import { createElement, createNonSubmitButton, querySelectorOrThrow, updateAttribute } from '../../shared/dom.ts'
import { getPageLanguage } from '../../shared/texts.ts'

/** Longer than the server's deadline for a page (DB_REQUEST_MS, at most a minute), so that its message arrives. */
const TIMEOUT_MS = 70_000

/** These texts come with this script, because a first visit has no room for them. */
const texts = { pt, en, es }[getPageLanguage()] as Record<keyof typeof pt, string>

/** Offers to replace a link in the quick-entry field with its recipe, which the preview then shows. */
class RecipeLink extends HTMLElement {
  private readonly button = createNonSubmitButton('wide', texts['recipe.get'], () => void this.read())
  private readonly status = createElement('div')
  private requestId = 0

  connectedCallback(): void {
    this.status.setAttribute('role', 'status')
    this.append(this.status)
    this.field.addEventListener('input', this.reset)
    document.addEventListener('item-added', this.reset)
    this.reset()
  }

  private get field(): HTMLTextAreaElement {
    return querySelectorOrThrow(document, '#quick textarea')
  }

  private readonly reset = (): void => {
    this.requestId += 1
    this.showProgress(false)
    if (!findRecipeLink(this.field.value)) this.button.remove()
    else if (!this.button.isConnected) this.prepend(this.button)
  }

  private showProgress(isWaiting: boolean): void {
    updateAttribute(this.button, 'aria-disabled', isWaiting ? 'true' : null)
    this.button.textContent = texts[isWaiting ? 'recipe.reading' : 'recipe.get']
    if (isWaiting) this.report('unseen', texts['recipe.reading'])
    else this.status.replaceChildren()
  }

  private report(className: 'unseen' | 'wrong', message: string): void {
    this.status.replaceChildren(createElement('p', className, message))
  }

  private async read(): Promise<void> {
    if (this.button.hasAttribute('aria-disabled')) return
    if (!navigator.onLine) return this.report('wrong', texts['recipe.offline'])
    const { field, requestId } = this
    const entry = field.value
    this.showProgress(true)
    const url = `${document.querySelector('item-list')?.getAttribute('base')}/receita`
    const { text, message = texts['recipe.noResponse'] } = await fetchAccountJson(url, TIMEOUT_MS, { entry })
    if (requestId !== this.requestId) return
    this.showProgress(false)
    if (typeof text !== 'string') return this.report('wrong', String(message))
    const hadFocus = document.activeElement === this.button
    field.value = text
    field.dispatchEvent(new Event('input'))
    this.report('unseen', texts['recipe.ready'])
    // The button is gone, and the field would open a phone's keyboard over the preview.
    if (hadFocus) document.querySelector<HTMLElement>('entry-preview h2')?.focus()
  }
}

customElements.define('recipe-link', RecipeLink)
