import { MAX_TEXT_FIELD_LENGTH, truncate } from '../../shared/text.ts'
import { visitHtml } from './html.ts'
import { toPlainText } from './plain-text.ts'
import { getText, listValues, type SchemaNode } from './schema-node.ts'

const MAX_TITLE_HTML_LENGTH = 10_000

/** Returns the HTML within the page's `<title>`. */
function findPageTitle(html: string): string | undefined {
  let title: string | undefined
  let start = 0
  visitHtml(html, {
    onOpen(_name, _attributes, contentStart) {
      start = contentStart
    },
    onClose(name, contentEnd) {
      if (name === 'title') title ??= html.slice(start, contentEnd)
    }
  })
  return title
}

const toTitleText = (value: unknown): string => toPlainText(getText(value).slice(0, MAX_TITLE_HTML_LENGTH))

/** Reads the recipe's name, or else the page's title. A long one is shortened, and ends in an ellipsis. */
export function readTitle(recipe: SchemaNode, html: string): string {
  const title = toTitleText(listValues(recipe.name ?? recipe.headline)[0]) || toTitleText(findPageTitle(html))
  return truncate(title, MAX_TEXT_FIELD_LENGTH)
}
