/** Recognises the headings of pasted recipes. */

import { foldCaseAndAccents } from '../../shared/text.ts'

const FOR_THE = '(?:for the|para (?:[oa]s?|el|l[ao]s?)) '
const RECIPE_PART =
  '(?:sauce|dressing|filling|toppings?|base|pastry|syrup|gravy|crumble|ganache|buttercream|vinaigrette|icing|frosting|glaze|marinade|dough|batter|crust|garnish|' +
  'molho|creme|caramelo|merengue|refogado|montagem|finalizacao|guarnicao|acompanhamentos?|crema|almibar|sofrito|adobo|aderezo|vinagreta|guarnicion|bizcocho|recheio|cobertura|massa|calda|marinada|salsa|relleno|masa|glaseado|alino)'
const HEADING = new RegExp(
  `^(?:${FOR_THE}.+|(?:for )?${RECIPE_PART}|(?:\\w+ )?ingrediente?s(?: .+)?|(?:to|for|para) (?:serv|decor|garnish|acompan)\\w*|` +
    'method|instructions|directions|(?:modo de )?prepar(?:o|acao|acion|ation)|elaboracion)$'
)
const UNMARKED_HEADING = new RegExp(`^${FOR_THE}${RECIPE_PART}$`)

/** Returns whether a heading's folded words name a part of a recipe: `for the sauce`, `recheio`. */
export const isRecipeHeading = (words: string): boolean => HEADING.test(words)

/** Returns whether a line is a recipe's heading even without a colon. `Molho` alone is an item. */
export const isUnmarkedRecipeHeading = (line: string): boolean => UNMARKED_HEADING.test(foldCaseAndAccents(line))
