import { detectEmailTypo, type EmailTypo } from '../../../src/shared/email-typos.ts'
import { createElement, createNonSubmitButton, querySelectorOrThrow } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'

/**
 * Before a form is submitted, prompts the user to confirm an e-mail address that looks mistyped, with a button for each
 * choice.
 */
class EmailTypoPrompt extends HTMLElement {
  connectedCallback(): void {
    const form = this.closest('form')
    form?.addEventListener('submit', event => {
      const input = querySelectorOrThrow<HTMLInputElement>(form, 'input[name="email"]')
      const isUnchanged = form.querySelector<HTMLInputElement>('[name="was_email"]')?.value === input.value
      const typo = detectEmailTypo(input.value)
      // A `sure` button means that the server has already rendered this prompt.
      if (!typo || isUnchanged || this.querySelector('[name="sure"]')) return
      event.preventDefault()
      this.showChoices(form, input, typo)
    })
  }

  private showChoices(form: HTMLFormElement, input: HTMLInputElement, { email, suggestion }: EmailTypo): void {
    const message = querySelectorOrThrow(input.parentElement as HTMLElement, '.wrong')
    message.textContent =
      suggestion === undefined ? t('email.incomplete', { email }) : t('email.meant', { email: suggestion })
    const actions = createElement('p', 'actions')
    for (const address of suggestion === undefined ? [email] : [suggestion, email]) {
      const button = createNonSubmitButton('second', t('email.use', { email: address }), () => {
        input.value = address
        // `submit()` leaves out the button's `ask` field, so the server does not prompt again.
        form.submit()
      })
      button.setAttribute('aria-describedby', message.id)
      actions.append(button)
    }
    this.replaceChildren(actions)
    querySelectorOrThrow(actions, 'button').focus()
  }
}

customElements.define('email-question', EmailTypoPrompt)
