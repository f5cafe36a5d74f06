import { identityFrom, loginForm, signupForm } from '../../src/accounts/schema.ts'
import { entryForm, itemForm } from '../../src/lists/items/schema.ts'
import { readEntries } from '../../src/lists/quick-entry/entries.ts'
import type { AnyForm, RawForm } from '../../src/shared/form-schema.ts'

const BYTES = 60_000
/** What patterns and normalizing take long for, as much of it as a request may have. */
const worst = Object.entries({
  spaces: ' ',
  'ticks after spaces': `${' '.repeat(30)}✓`,
  'marks of direction': '\u200f',
  'signs above and below': '\u0301'.repeat(7500) + '\u0316'.repeat(7500),
  commas: ', ',
  'lines of commas': `${', '.repeat(250)}\n`
}).map(([name, unit]) => ({
  name,
  text: `a${unit.repeat(Math.floor(BYTES / Buffer.byteLength(unit)))}b`
}))

const forms: Record<string, AnyForm & { check(raw: RawForm): unknown }> = {
  loginForm,
  signupForm,
  itemForm,
  entryForm
}

/** Each worst-case text in each field, as a call of the function that parses it. */
export const longValueCalls: { label: string; run(): unknown }[] = worst.flatMap(({ name, text }) => [
  ...Object.entries(forms).flatMap(([formName, form]) =>
    Object.values(form.fields).map(field => ({
      label: `${name} in ${field.name} of ${formName}`,
      run: () => form.check({ [field.name]: text })
    }))
  ),
  { label: `${name} in a line`, run: () => readEntries(text) },
  { label: `${name} in an OpenID name`, run: () => identityFrom(text, 'ana@example.org') },
  { label: `${name} in an OpenID e-mail address`, run: () => identityFrom(undefined, `a@${text}`) }
])
