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

/** As much of `/api/v1/openapi.json` as says what may be sent. */
export interface OpenApiRequestDocument {
  paths: Record<string, Record<string, Operation>>
  components: { schemas: Record<string, Schema> }
}

/** Where in a body a value stands. */
export type JsonPath = (string | number)[]

/** What a body of the API may hold, and an ordinary one. */
export function createSchemaSampler({ components: { schemas } }: OpenApiRequestDocument) {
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
  const listPaths = (schemaOrRef: Schema, path: JsonPath = []): JsonPath[] => {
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
