import type { PreviewResponse } from '../../../src/text/preview-format.ts'

/** What the server's responses have told this page. */
export const knownToAccount = {
  shops: [] as readonly string[],
  /** Folded names, so that the number in a name like `19 Crimes` is not read as a quantity. */
  names: new Set<string>(),
  priceBases: [] as PreviewResponse['priceBases']
}
