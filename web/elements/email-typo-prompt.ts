import { doubtOf, type EmailDoubt } from '../../src/accounts/email-typos.ts'
import { get, make, makeButton } from '../shared/dom.ts'
import { say } from '../shared/texts.ts'

/** Below an email: asks about one that looks mistyped before its form is sent, with a button for each answer. */
class EmailQuestion extends HTMLElement {
  connectedCallback(): void {
    const form = this.closest('form')
    form?.addEventListener('submit', event => {
      const input = get<HTMLInputElement>(form, 'input[name="email"]')
      const isUntouched = form.querySelector<HTMLInputElement>('[name="was_email"]')?.value === input.value
      const doubt = doubtOf(input.value)
      // The server has asked already, and these are its buttons.
      if (!doubt || isUntouched || this.querySelector('[name="sure"]')) return
      event.preventDefault()
      this.ask(form, input, doubt)
    })
  }

  private ask(form: HTMLFormElement, input: HTMLInputElement, { email, meant }: EmailDoubt): void {
    const question = get(input.parentElement as HTMLElement, '.wrong')
    question.textContent =
      meant === undefined ? say('email.incomplete', { email }) : say('email.meant', { email: meant })
    const answers = make('p', 'actions')
    for (const answer of meant === undefined ? [email] : [meant, email]) {
      const button = makeButton('second', say('email.use', { email: answer }), () => {
        input.value = answer
        // `submit()` leaves out the button's `ask` field, so the server does not ask again.
        form.submit()
      })
      button.setAttribute('aria-describedby', question.id)
      answers.append(button)
    }
    this.replaceChildren(answers)
    get(answers, 'button').focus()
  }
}

customElements.define('email-question', EmailQuestion)
