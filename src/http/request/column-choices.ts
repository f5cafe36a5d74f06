import type { ColumnSummary } from '../../formats/parsers/tables/summary.ts'
import { COLUMN_ROLES, type ColumnRole } from '../../formats/types.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import type { LineRemark } from '../../text/markup/remarks.ts'

/**
 * The user's choices of what a table's columns hold. Each choice is a submit button with the value `column:ID:ROLE`, so
 * the preview always shows what will be imported. The hidden field `columns` carries the earlier ones.
 */

export interface ColumnChoices {
  /** The roles by column id, the latest last. */
  roles: Record<string, ColumnRole>
  /** The id of the column whose button was pressed. */
  changedId?: string
}

const CHOICE = /^column:([\w-]{1,20}):(\w+)$/
/** More choices than fit in this many characters drop the oldest. */
const MAX_CHOICES_LENGTH = 4000

function parseChoice(text: string): [id: string, role: ColumnRole] | undefined {
  const [, id, name] = CHOICE.exec(text) ?? []
  const role = COLUMN_ROLES.find(candidate => candidate === name)
  return id && role ? [id, role] : undefined
}

export function parseColumnChoices(fields: RawFormValues): ColumnChoices {
  const pressed = parseChoice(rawValue(fields, 'do'))
  const earlier = rawValue(fields, 'columns').slice(-MAX_CHOICES_LENGTH).split(' ').map(parseChoice)
  const choices = [...earlier.filter(choice => choice?.[0] !== pressed?.[0]), pressed]
  return {
    roles: Object.fromEntries(choices.filter(choice => choice !== undefined)),
    ...(pressed && { changedId: pressed[0] })
  }
}

/** Returns the value of the hidden field. */
const formatColumnChoices = ({ roles }: ColumnChoices): string =>
  Object.entries(roles)
    .map(([id, role]) => `column:${id}:${role}`)
    .join(' ')

/** Returns the data for views/partials/columns.njk. */
export const presentColumnChooser = (tables: ColumnSummary[][], choices: ColumnChoices = { roles: {} }) => ({
  tables,
  roles: COLUMN_ROLES,
  choices: formatColumnChoices(choices),
  changedId: choices.changedId ?? ''
})

/** Whether a doubt asks the user to check the columns. */
export const isLayoutDoubt = ({ why }: LineRemark): boolean => why.key === 'import.layout'
