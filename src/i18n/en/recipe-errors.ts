import type { Translations } from '../catalogue.ts'
import type { recipeErrorTexts as pt } from '../pt/recipe-errors.ts'

export const recipeErrorTexts: Translations<typeof pt> = {
  'problem.invalid_link': 'Invalid link',
  'problem.invalid_link.text':
    'That isn’t a link to a web page. Check it, or copy the ingredients and paste them into the list.',
  'problem.link_not_allowed': 'Link not allowed',
  'problem.link_not_allowed.text':
    'carrinho only opens links to public websites. Open the page, copy the ingredients and paste them into the list.',
  'problem.no_recipe': 'No recipe on the page',
  'problem.no_recipe.text':
    'carrinho found no recipe on that page. If there is one, copy the ingredients and paste them into the list.',
  'problem.recipe_too_long': 'Recipe too long',
  'problem.recipe_too_long.text':
    'The recipe has more than {max} ingredients, one of more than {length} characters, or too much text in all. Copy those you need and paste them into the list.',
  'problem.recipe_limit': 'Too many links in one hour',
  'problem.recipe_limit.text':
    'You’ve asked for a lot of recipes in the last hour. Try again later, or copy the ingredients and paste them into the list.',
  'problem.site_refused': 'The site refused the request',
  'problem.site_refused.text':
    'That site doesn’t let carrinho read the page. Open it, copy the ingredients and paste them into the list.',
  'problem.page_not_found': 'The site has no such page',
  'problem.page_not_found.text':
    'The site says that page doesn’t exist. Check the link, or copy the ingredients and paste them into the list.',
  'problem.site_failed': 'The site failed',
  'problem.site_failed.text':
    'carrinho couldn’t get the page from that site. Check the link and try again, or copy the ingredients and paste them into the list.',
  'problem.page_too_large': 'Page too large',
  'problem.page_too_large.text':
    'That page is too large for carrinho to read. Open it, copy the ingredients and paste them into the list.',
  'problem.site_timeout': 'The site did not answer in time',
  'problem.site_timeout.text':
    'The site took too long to answer. Try again, or copy the ingredients and paste them into the list.'
}
