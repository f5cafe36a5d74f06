interface Schema {
  $ref?: string
  type?: string
  const?: unknown
  enum?: unknown[]
  examples?: unknown[]
  properties?: Record<string, Schema>
  required?: string[]
  items?: Schema
  anyOf?: Schema[]
  minimum?: number
}

interface Operation {
  parameters?: { name: string; in: string }[]
  requestBody?: { content: Record<string, { schema: Schema }> }
}

/** The parts of `/api/v1/openapi.json` that describe requests. */
export interface OpenApiSpecForRequests {
  paths: Record<string, Record<string, Operation>>
  components: { schemas: Record<string, Schema> }
}

/** The location of a value in a JSON body, as property names and array indexes. */
export type JsonPathSegments = (string | number)[]

/** Returns functions that build a valid sample body for a request schema, and list the path of every value in it. */
export function createSampleBodyGenerator({ components: { schemas } }: OpenApiSpecForRequests) {
  const resolve = (schema: Schema): Schema =>
    schema.$ref ? resolve(schemas[schema.$ref.split('/').at(-1) as string] as Schema) : schema
  const sample = (schemaOrRef: Schema): unknown => {
    const schema = resolve(schemaOrRef)
    if (schema.examples) return schema.examples[0]
    if (schema.anyOf) return sample(schema.anyOf[0] as Schema)
    if (schema.const !== undefined || schema.enum) return schema.const ?? schema.enum?.[0]
    if (schema.properties) {
      return Object.fromEntries((schema.required ?? []).map(name => [name, sample(schema.properties?.[name] ?? {})]))
    }
    if (schema.items) return [sample(schema.items)]
    return schema.type === 'string' ? 'a' : schema.type === 'boolean' ? true : (schema.minimum ?? 1)
  }
  const listPaths = (schemaOrRef: Schema, path: JsonPathSegments = []): JsonPathSegments[] => {
    const schema = resolve(schemaOrRef)
    const propertyPaths = Object.entries(schema.properties ?? {}).flatMap(([name, child]) =>
      listPaths(child, [...path, name])
    )
    const subschemas = [...(schema.items ? [schema.items] : []), ...(schema.anyOf ?? [])]
    return [
      path,
      ...propertyPaths,
      ...subschemas.flatMap(child => listPaths(child, schema.items === child ? [...path, 0] : path))
    ]
  }
  return { sample, listPaths }
}
