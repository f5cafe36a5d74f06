import { loginForm, signupForm, toValidNameAndEmail } from '../../src/accounts/schema.ts'
import { parsePastedText } from '../../src/formats/parsers/pasted-text.ts'
import { itemFieldsForm } from '../../src/model/items/schema.ts'
import type { AnyFormDefinition, RawFormValues } from '../../src/shared/form-schema.ts'

const VALUE_BYTES = 60_000
/** Texts that are slow for regular expressions and Unicode normalisation, each as long as a request allows. */
const worstCases = Object.entries({
  spaces: ' ',
  'ticks after spaces': `${' '.repeat(30)}✓`,
  'marks of direction': '\u200f',
  'signs above and below': '\u0301'.repeat(7500) + '\u0316'.repeat(7500),
  commas: ', ',
  'lines of commas': `${', '.repeat(250)}\n`
}).map(([name, unit]) => ({
  name,
  text: `a${unit.repeat(Math.floor(VALUE_BYTES / Buffer.byteLength(unit)))}b`
}))

const forms: Record<string, AnyFormDefinition & { check(raw: RawFormValues): unknown }> = {
  loginForm,
  signupForm,
  itemFieldsForm
}

/** One parser call for each combination of a worst-case text and a field. */
export const WORST_CASE_FIELD_PARSER_CALLS: { label: string; run(): unknown }[] = worstCases.flatMap(
  ({ name, text }) => [
    ...Object.entries(forms).flatMap(([formName, form]) =>
      Object.values(form.fields).map(field => ({
        label: `${name} in ${field.name} of ${formName}`,
        run: () => form.check({ [field.name]: text })
      }))
    ),
    { label: `${name} in a line`, run: () => parsePastedText(text) },
    { label: `${name} in an OpenID name`, run: () => toValidNameAndEmail(text, 'ana@example.org') },
    { label: `${name} in an OpenID e-mail address`, run: () => toValidNameAndEmail(undefined, `a@${text}`) }
  ]
)
