import { VULGAR_FRACTIONS } from '../../model/amounts/quantity.ts'

/**
 * Regular expression source for a quantity as users write it, to embed in larger patterns. `parseQuantityToThousandths`
 * parses the match.
 */
export const QUANTITY_REGEX_SOURCE = String.raw`(?:\d{1,4} ?)?[${Object.keys(VULGAR_FRACTIONS).join('')}]|(?:\d{1,4} )?\d{1,2}[/⁄]\d{1,2}|\d*[.,]\d{1,3}|\d+`
