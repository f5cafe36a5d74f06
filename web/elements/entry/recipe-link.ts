import { type OpenedRecipe, toLinkKey } from '../../../src/model/recipes/recipe.ts'
import { dropSharedTitle, findRecipeLink, isLoneLink } from '../../../src/shared/share-target.ts'
import { fetchAccountJson } from '../../shared/account-request.ts'
import { createElement, createNonSubmitButton, querySelectorOrThrow, updateAttribute } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import { findCachedRecipes } from './cached-recipes.ts'

/** Longer than the server's deadline for a page (DB_REQUEST_MS, at most a minute), so that its message arrives. */
const TIMEOUT_MS = 70_000

interface LinkResponse {
  recipe?: OpenedRecipe
  /** What was beside the link. */
  otherText?: string
  message?: string
}

/** Offers to take a link out of the quick-entry field, and to open its recipe in the preview. */
class RecipeLink extends HTMLElement {
  private readonly button = createNonSubmitButton('wide', t('recipe.get'), () => void this.read())
  private readonly itemButton = createElement('button', 'link', t('recipe.addAsItem'))
  /** Set once the user has chosen to add the link as an item. */
  private isItem = false
  private readonly status = createElement('div')
  private requestId = 0

  connectedCallback(): void {
    this.status.setAttribute('role', 'status')
    this.append(this.status, this.itemButton)
    this.itemButton.addEventListener('click', () => {
      this.isItem = true
    })
    this.field.addEventListener('input', this.reset)
    document.addEventListener('item-added', this.reset)
    this.reset()
  }

  /** Gets the ingredients if the field has only a link, which is then not added. Returns whether it does. */
  readLoneLink(): boolean {
    const isRecipe = !this.isItem && isLoneLink(this.field.value)
    if (isRecipe) void this.read()
    return isRecipe
  }

  private get field(): HTMLTextAreaElement {
    return querySelectorOrThrow(document, '#quick textarea')
  }

  private readonly reset = (): void => {
    this.requestId += 1
    this.isItem = false
    this.itemButton.hidden = !isLoneLink(this.field.value)
    this.showProgress(false)
    if (!findRecipeLink(this.field.value)) this.button.remove()
    else if (!this.button.isConnected) this.prepend(this.button)
  }

  private showProgress(isWaiting: boolean): void {
    updateAttribute(this.button, 'aria-disabled', isWaiting ? 'true' : null)
    this.button.textContent = t(isWaiting ? 'recipe.reading' : 'recipe.get')
    if (isWaiting) this.report('unseen', t('recipe.reading'))
    else this.status.replaceChildren()
  }

  private report(className: 'unseen' | 'wrong', message: string): void {
    this.status.replaceChildren(createElement('p', className, message))
  }

  /** Finds the link among the recipes that the list kept when it was last online. */
  private async findKept(entry: string): Promise<LinkResponse> {
    const { url = '', otherText = '' } = findRecipeLink(entry) ?? {}
    const recipe = (await findCachedRecipes()).find(kept => kept.url && toLinkKey(kept.url) === toLinkKey(url))
    const message = t(navigator.onLine ? 'recipe.noResponse' : 'recipe.offline')
    return recipe ? { recipe, otherText: dropSharedTitle(otherText, recipe.title) } : { message }
  }

  private async read(): Promise<void> {
    if (this.button.hasAttribute('aria-disabled')) return
    const { field, requestId } = this
    const entry = field.value
    this.showProgress(true)
    const url = `${document.querySelector('item-list')?.getAttribute('base')}/receita`
    const response: LinkResponse = navigator.onLine ? await fetchAccountJson(url, TIMEOUT_MS, { entry }) : {}
    const {
      recipe,
      otherText = '',
      message = ''
    } = (response.recipe ?? response.message) ? response : await this.findKept(entry)
    if (requestId !== this.requestId) return
    this.showProgress(false)
    if (!recipe) return this.report('wrong', message)
    const hadFocus = this.closest('form')?.contains(document.activeElement)
    const preview = document.querySelector('entry-preview')
    field.value = otherText
    field.dispatchEvent(new Event('input'))
    preview?.openRecipe(recipe, false)
    this.report('unseen', t('recipe.ready'))
    // The button is gone, and the field would open a phone's keyboard over the preview.
    if (hadFocus) preview?.querySelector('h2')?.focus()
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'recipe-link': RecipeLink
  }
}
customElements.define('recipe-link', RecipeLink)
