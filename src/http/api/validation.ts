import { SerializerSelector } from '@fastify/fast-json-stringify-compiler'
import { Ajv, type ValidateFunction } from 'ajv'
import type {
  FastifyInstance,
  FastifySchemaCompiler,
  FastifySchemaValidationError,
  FastifyServerOptions
} from 'fastify'
import type { FieldError } from '../../shared/field-error.ts'
import { ApiProblem, type InvalidApiField } from './problem.ts'

// No coercion and no stripping: a wrong type is an error, and an unknown member is probably misspelt.
const ajv = new Ajv({ allErrors: true, strict: false, coerceTypes: false, removeAdditional: false, useDefaults: true })

interface RequestSchema {
  format?: string
  $ref?: string
  properties?: Record<string, { type?: string }>
  required?: string[]
}

/** Converts URL parameters to numbers where the schema expects an integer and the text is one. */
function coerceIntegers({ properties = {} }: RequestSchema, values: Record<string, unknown>): void {
  for (const [name, { type }] of Object.entries(properties)) {
    const value = values[name]
    if (type === 'integer' && typeof value === 'string' && /^-?\d{1,20}$/.test(value)) values[name] = Number(value)
  }
}

/** Validates requests against the same schemas that the OpenAPI document shows. */
export function registerSchemaValidation(app: FastifyInstance): void {
  /** Replaces every `$ref` with the shared schema that it refers to. */
  const inlineRefs = <S>(schema: S): S => {
    if (typeof schema !== 'object' || schema === null) return schema
    if (Array.isArray(schema)) return schema.map(inlineRefs) as S
    if ('$ref' in schema && typeof schema.$ref === 'string') {
      const { $id: _, ...resolved } = app.getSchema(schema.$ref.replace(/#$/, '')) as { $id: string }
      return inlineRefs(resolved) as S
    }
    return Object.fromEntries(Object.entries(schema).map(([name, inner]) => [name, inlineRefs(inner)])) as S
  }
  const compile: FastifySchemaCompiler<RequestSchema> = ({ schema: routeSchema, httpPart }) => {
    const schema = inlineRefs(routeSchema)
    // The route checks a binary body itself.
    if (schema.format === 'binary') return () => true
    const isUrlPart = httpPart === 'querystring' || httpPart === 'params'
    // Compiled on the first request, because compiling all schemas would slow start-up.
    let validate: ValidateFunction | undefined
    return data => {
      validate ??= ajv.compile(httpPart === 'headers' ? lowerCaseHeaderNames(schema) : schema)
      if (isUrlPart) coerceIntegers(schema, data)
      return validate(data) || { error: validate.errors ?? [] }
    }
  }
  app.setValidatorCompiler(compile)
  app.setSchemaErrorFormatter(toValidationProblem)
}

/** Lower-cases a schema's header names, as Node does. The OpenAPI document keeps the usual capitalisation. */
function lowerCaseHeaderNames(schema: RequestSchema): RequestSchema {
  const { properties = {}, required = [] } = schema
  return {
    ...schema,
    properties: Object.fromEntries(
      Object.entries(properties).map(([name, property]) => [name.toLowerCase(), property])
    ),
    required: required.map(name => name.toLowerCase())
  }
}

const LOCATIONS = { body: 'body', querystring: 'query', params: 'path', headers: 'header' } as const

function toValidationProblem(errors: FastifySchemaValidationError[], part: string): ApiProblem {
  // A malformed id identifies no resource.
  if (part === 'params') return new ApiProblem('not_found')
  if (part === 'headers') return toHeaderProblem(errors)
  const location = LOCATIONS[part as keyof typeof LOCATIONS] ?? 'body'
  const fields = new Map<string, InvalidApiField>()
  for (const error of errors) {
    const invalidField = toInvalidField(error, location)
    // Report only the first error of each field.
    if (invalidField && !fields.has(invalidField.pointer ?? invalidField.field))
      fields.set(invalidField.pointer ?? invalidField.field, invalidField)
  }
  return new ApiProblem('invalid', { fields: [...fields.values()] })
}

function toHeaderProblem(errors: FastifySchemaValidationError[]): ApiProblem {
  const findError = (name: string) =>
    errors.find(({ instancePath, params }) => params.missingProperty === name || instancePath === `/${name}`)
  const keyError = findError('idempotency-key')
  if (keyError) return new ApiProblem(keyError.keyword === 'required' ? 'key_missing' : 'key_malformed')
  return new ApiProblem(findError('if-match')?.keyword === 'required' ? 'precondition_required' : 'bad_request')
}

function toInvalidField(
  { keyword, instancePath, params }: FastifySchemaValidationError,
  location: InvalidApiField['in']
): InvalidApiField | undefined {
  const property = params.missingProperty ?? params.additionalProperty
  const pointer = property === undefined ? instancePath : `${instancePath}/${property}`
  const field = pointer.split('/').findLast(part => !/^\d*$/.test(part)) ?? 'body'
  const error = toFieldError(keyword, params)
  return error && { field, in: location, pointer, error }
}

function toFieldError(keyword: string, params: Record<string, unknown>): FieldError | undefined {
  const limit = Number(params.limit)
  const allowed = Array.isArray(params.allowedValues) ? params.allowedValues : []
  switch (keyword) {
    case 'required':
      return { key: 'field.required' }
    case 'additionalProperties':
      return { key: 'problem.field.unknown' }
    case 'type':
      return { key: 'problem.field.type', params: { type: String(params.type) } }
    case 'enum':
      return { key: 'problem.field.oneOf', params: { values: allowed.join(', ') } }
    case 'minLength':
      return { key: 'field.required' }
    case 'maxLength':
      return { key: 'field.tooLong', params: { max: limit } }
    case 'minProperties':
      return { key: 'problem.field.nothing' }
    case 'uniqueItems':
      return { key: 'problem.field.repeated' }
    case 'exclusiveMinimum':
      return { key: 'problem.field.above', params: { min: limit } }
    case 'minimum':
    case 'minItems':
      return { key: 'problem.field.least', params: { min: limit } }
    case 'maximum':
    case 'maxItems':
      return { key: 'problem.field.most', params: { max: limit } }
    // The subschemas already report these errors.
    case 'anyOf':
    case 'oneOf':
    case 'if':
      return undefined
    default:
      return { key: 'field.invalid' }
  }
}

const serializers = SerializerSelector()

/**
 * Wraps Fastify's own response serialisers, which send only what the schema declares, so that each is compiled on first
 * use. Compiling them all would take a third of the start-up time.
 */
export const lazySerializerController: NonNullable<FastifyServerOptions['schemaController']> = {
  compilersFactory: {
    buildSerializer(schemas, options) {
      const compile = serializers(schemas, options)
      return route => {
        let serialize: ((data: unknown) => string) | undefined
        return data => {
          serialize ??= compile(route)
          return serialize(data)
        }
      }
    }
  }
}
