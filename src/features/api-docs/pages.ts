import type { FastifyInstance } from 'fastify'
import type { Config } from '../../config/config.ts'
import { API_PREFIX } from '../../http/api/plugin.ts'
import { type ApiProblemCode, HTTP_STATUS_BY_PROBLEM_CODE } from '../../http/api/problem.ts'
import { getProblemMessageParams } from '../../http/response/error-map.ts'
import { buildVoiceExamples } from './voice-examples.ts'

interface MediaType {
  schema?: Schema
}
interface Schema {
  $ref?: string
  type?: string | string[]
  enum?: unknown[]
  format?: string
  description?: string
  items?: Schema
  anyOf?: Schema[]
  properties?: Record<string, Schema>
  required?: string[]
  examples?: unknown[]
  example?: unknown
}
interface Operation {
  operationId: string
  summary?: string
  description?: string
  tags?: string[]
  parameters?: { name: string; in: string; required?: boolean; description?: string; schema?: Schema }[]
  requestBody?: { content: Record<string, MediaType> }
  responses: Record<string, { description: string; content?: Record<string, MediaType> }>
}
interface OpenApiDocument {
  info: { description: string }
  tags: { name: string; description: string }[]
  paths: Record<string, Record<string, Operation>>
  components: { schemas: Record<string, Schema> }
}

/** Registers `/api`, which renders the OpenAPI document as a page without any third-party script. */
export function registerApiDocsRoute(
  app: FastifyInstance,
  { getOpenApiDocument, config }: { getOpenApiDocument: () => object; config: Config }
): void {
  const getMessageParams = (code: string) =>
    code === 'rate_limited' ? { max: config.apiLimit, wait: '…' } : getProblemMessageParams(code as ApiProblemCode)
  let cachedView: object | undefined
  app.get('/api', (_request, reply) => {
    cachedView ??= toViewModel(getOpenApiDocument() as OpenApiDocument)
    return reply.page('site/api', {
      document: `${API_PREFIX}/openapi.json`,
      problems: Object.entries(HTTP_STATUS_BY_PROBLEM_CODE).map(([code, status]) => ({
        code,
        status,
        params: getMessageParams(code)
      })),
      voice: buildVoiceExamples(config.publicUrl ?? 'https://carrinho.example'),
      ...cachedView
    })
  })
}

function toViewModel({ info, tags, paths, components }: OpenApiDocument) {
  const operations = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({
      id: operation.operationId,
      tag: operation.tags?.[0],
      method: method.toUpperCase(),
      path,
      summary: operation.summary ?? '',
      description: operation.description ?? '',
      parameters: (operation.parameters ?? []).map(({ name, in: location, required, description, schema }) => ({
        name,
        location,
        required: required === true,
        type: formatType(schema),
        description: description ?? ''
      })),
      body: formatContent(operation.requestBody?.content),
      responses: Object.entries(operation.responses).map(([status, { description, content }]) => ({
        status,
        description,
        type: formatContent(content)
      }))
    }))
  )
  return {
    about: splitParagraphs(info.description),
    groups: tags
      .map(({ name, description }) => ({ name, description, operations: operations.filter(({ tag }) => tag === name) }))
      .filter(group => group.operations.length > 0),
    schemas: Object.entries(components.schemas).map(([name, schema]) => ({
      name,
      description: schema.description ?? '',
      example: formatExample(schema),
      fields: Object.entries(schema.properties ?? {}).map(([field, property]) => ({
        name: field,
        type: formatType(property),
        required: schema.required?.includes(field) === true,
        description: property.description ?? ''
      }))
    }))
  }
}

const splitParagraphs = (text: string) => text.replaceAll(/[*`]/g, '').split(/\n{2,}/)

const getRefName = ({ $ref }: Schema) => $ref?.split('/').at(-1)

/** Formats the type of a request or response body; for a file, its media types. */
function formatContent(content: Record<string, MediaType> = {}): string {
  const [first] = Object.values(content)
  return first?.schema?.format === 'binary' ? Object.keys(content).join(' | ') : formatType(first?.schema)
}

function formatType(schema: Schema | undefined): string {
  if (!schema) return ''
  const name = getRefName(schema)
  if (name !== undefined) return name
  if (schema.anyOf) return schema.anyOf.map(formatType).join(' | ')
  if (schema.enum) return schema.enum.map(value => JSON.stringify(value)).join(' | ')
  if (schema.type === 'array') return `${formatType(schema.items)}[]`
  const type = [schema.type ?? 'any'].flat().join(' | ')
  return schema.format ? `${type} (${schema.format})` : type
}

function formatExample({ examples, example }: Schema): string {
  const value = examples?.[0] ?? example
  return value === undefined ? '' : JSON.stringify(value, null, 2)
}
