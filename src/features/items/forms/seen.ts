// Reads what a form says about the state of the list that its user saw.

import { Ajv, type ValidateFunction } from 'ajv'
import Type from 'typebox'
import type { SeenState } from '../../../lists/history/item-trace.ts'
import { parseListVersion } from '../../../lists/ids.ts'
import { MAX_QUANTITY, MAX_UNIT_LENGTH, QUANTITY_SCALE } from '../../../model/amounts/quantity.ts'
import type { SeenFields } from '../../../model/items/seen-fields.ts'
import { MAX_FURTHER_AMOUNTS, MAX_NEEDS_PER_ROW, MAX_RENDERED_NOTE_LENGTH } from '../../../model/limits.ts'
import { badRequestError } from '../../../shared/errors.ts'
import { type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { MAX_TEXT_FIELD_LENGTH } from '../../../shared/text.ts'

const amountSchema = Type.Object({
  thousandths: Type.Integer({ minimum: 1, maximum: MAX_QUANTITY * QUANTITY_SCALE }),
  unit: Type.String({ maxLength: MAX_UNIT_LENGTH })
})
const amountsSchema = Type.Array(amountSchema, { maxItems: MAX_FURTHER_AMOUNTS + 1 })

const needSchema = Type.Object({
  dish: Type.Optional(Type.Object({ title: Type.String(), id: Type.Optional(Type.String()) })),
  amounts: amountsSchema
})

const seenSchema = Type.Partial(
  Type.Object({
    ...amountSchema.properties,
    name: Type.String({ maxLength: MAX_TEXT_FIELD_LENGTH }),
    isTicked: Type.Boolean(),
    isUrgent: Type.Boolean(),
    isPutOff: Type.Boolean(),
    amountFact: Type.String(),
    needs: Type.Object({
      needs: Type.Array(needSchema, { minItems: 1, maxItems: MAX_NEEDS_PER_ROW }),
      total: amountsSchema
    })
  })
)

let isSeenFields: ValidateFunction<SeenFields> | undefined

function parseSeenFields(text: string): SeenFields {
  isSeenFields ??= new Ajv({ removeAdditional: 'all' }).compile<SeenFields>(seenSchema)
  try {
    const fields: unknown = JSON.parse(text)
    if (isSeenFields(fields)) return fields
  } catch {
    // It is rejected like any other malformed value.
  }
  throw badRequestError()
}

/** Reads a tick of release 1.4, which may still wait in a browser: `saw` is an amount, such as `1500 kg`. */
function parseSawFields(fields: RawFormValues): SeenFields | undefined {
  const [, thousandths, unit = ''] = /^([1-9]\d{0,7}) (.{0,40})$/.exec(rawValue(fields, 'saw')) ?? []
  if (!thousandths) return undefined
  const note = fields.saw_note !== undefined && {
    note: rawValue(fields, 'saw_note').slice(0, MAX_RENDERED_NOTE_LENGTH)
  }
  return { thousandths: Number(thousandths), unit, isTicked: false, ...note }
}

/**
 * `shown` is the version of the page, and `offered` that of a message whose button was pressed.
 * @throws AppError if `seen` is malformed
 */
export const readSeen = (fields: RawFormValues): SeenState => ({
  version: parseListVersion(fields.offered ?? fields.shown),
  fields: fields.seen ? parseSeenFields(rawValue(fields, 'seen')) : parseSawFields(fields)
})
