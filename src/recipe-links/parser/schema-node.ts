/** An object of schema.org's vocabulary, in the shape that JSON-LD gives it. Its texts may contain HTML. */
export type SchemaNode = Record<string, unknown>

export const isSchemaNode = (value: unknown): value is SchemaNode =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Returns a property's values: any property may have none, one or several. */
export const listValues = (value: unknown): unknown[] => [value ?? []].flat(2)

/** Whether a node has the type `Recipe`, which may be written as a URL or with a prefix. */
export const isRecipeNode = (node: SchemaNode): boolean =>
  listValues(node['@type']).some(type => typeof type === 'string' && /(?:^|[/:#])recipe\/?$/i.test(type))

/** Returns a text or a number as a text, also from within a value object or a named node. Empty for anything else. */
export function getText(value: unknown): string {
  const text = isSchemaNode(value) ? (value['@value'] ?? value.name ?? value.text) : value
  return typeof text === 'string' || typeof text === 'number' ? String(text) : ''
}
