import type { FastifyRequest } from 'fastify'
import Type from 'typebox'
import { getTranslatorForLanguage } from '../../../i18n/index.ts'
import type { LineRemark } from '../../../text/markup/remarks.ts'
import { getApiLanguage } from '../problem.ts'

export const remarkSchema = Type.Object({
  line: Type.Union([Type.Integer(), Type.Null()], {
    description: 'The line number; null if the remark is about the whole file or text.'
  }),
  text: Type.String({ description: 'The text of the line, which may be shortened.' }),
  detail: Type.String({ description: 'A human-readable explanation.' })
})

export function toRemarkListJson(request: FastifyRequest, remarks: readonly LineRemark[]) {
  const t = getTranslatorForLanguage(getApiLanguage(request))
  return remarks.map(({ line, text, why }) => ({ line: line ?? null, text, detail: t(why.key, why.params) }))
}
