import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MAX_INGREDIENT_LENGTH, MAX_INGREDIENTS } from '../../../src/model/limits.ts'
import type { Recipe } from '../../../src/model/recipes/recipe.ts'
import { parseRecipePage } from '../../../src/recipe-links/parser/parse.ts'
import { readServings } from '../../../src/recipe-links/parser/servings.ts'
import { parseInWorker } from '../../../src/recipe-links/worker-client.ts'
import { renderJsonLdPage } from '../../helper/recipe-site.ts'

const SOUP = { '@type': 'Recipe', name: 'Sopa', recipeYield: 4, recipeIngredient: ['2 nabos', '1 l de água'] }
const CAKE = { '@type': 'Recipe', name: 'Bolo', recipeIngredient: ['3 ovos'] }
const PARSED_SOUP = { title: 'Sopa', ingredients: ['2 nabos', '1 l de água'], servings: 4 }

const parse = (page: string | Buffer, contentType = 'text/html') =>
  parseRecipePage({ body: Buffer.from(page), contentType })
const renderScript = (text: string) => `<script type="application/ld+json">${text}</script>`
const renderSoup = (properties: object) => renderJsonLdPage({ ...SOUP, ...properties })

function readRecipe(page: string | Buffer, contentType?: string): Omit<Recipe, 'url'> {
  const result = parse(page, contentType)
  assert.ok(result.status === 'done', result.status)
  return result.recipe
}
const readIngredients = (recipeIngredient: unknown) => readRecipe(renderSoup({ recipeIngredient })).ingredients

describe('a recipe in JSON-LD', () => {
  for (const [place, data] of Object.entries({
    'in an array': [{ '@type': 'WebSite' }, SOUP],
    'in @graph': { '@graph': [{ '@type': 'Person', name: 'Ana' }, SOUP] },
    'in a nested mainEntity': { '@graph': [{ '@type': 'WebPage', mainEntity: { mainEntity: SOUP } }] },
    'in any other property': { '@type': 'Article', about: [SOUP] },
    'by one of several types': { ...SOUP, '@type': ['NewsArticle', 'Recipe'] },
    'by a type that is a URL': { ...SOUP, '@type': 'http://schema.org/Recipe' },
    'before another': [SOUP, CAKE],
    'after one without ingredients': [{ ...CAKE, recipeIngredient: [] }, SOUP],
    'after a list of related ones': [{ itemListElement: [CAKE] }, { '@graph': [{ mainEntity: SOUP }] }]
  })) {
    test(`is found ${place}`, () => assert.deepEqual(readRecipe(renderJsonLdPage(data)), PARSED_SOUP))
  }

  const json = JSON.stringify(SOUP)
  for (const [flaw, text] of Object.entries({
    'raw line breaks and tabs in strings': json.replace('2 nabos', '2\r\n\tnabos'),
    'trailing commas': json.replace(']}', ',\n],}'),
    'an invalid escape': json.replace('água', '\\água'),
    'comments and CDATA': `// <![CDATA[\n/* "Sopa */ ${json}\n// ]]>`,
    'a semicolon at the end': `${json};\n`,
    'entities instead of quotation marks': json.replaceAll('"', '&quot;')
  })) {
    test(`is read despite ${flaw}`, () => assert.deepEqual(readRecipe(renderScript(text)), PARSED_SOUP))
  }

  test('keeps slashes and commas in strings when it is repaired', () => {
    const page = renderScript('{"@type":"Recipe","recipeIngredient":["sal // \\"fino\\" [a, ]",]}')
    assert.deepEqual(readRecipe(page).ingredients, ['sal // "fino" [a, ]'])
  })

  test('is found after an invalid script, and not in a comment or another script', () => {
    const cake = JSON.stringify(CAKE)
    const others = `${renderScript('{"Recipe')}<!-- ${renderScript(cake)} --><script>${cake}</script>`
    assert.deepEqual(readRecipe(others + renderScript(json)), PARSED_SOUP)
  })

  test('is not a product that has ingredients', () => {
    assert.deepEqual(parse(renderSoup({ '@type': 'Product' })), { status: 'noRecipe' })
  })

  test('takes the page’s title if it has no name, and shortens a long name', () => {
    assert.equal(readRecipe(renderSoup({ name: undefined })).title, 'Receitas')
    assert.equal(readRecipe(renderSoup({ name: '🥕'.repeat(141) })).title, `${'🥕'.repeat(139)}…`)
  })
})

describe('an ingredient', () => {
  for (const [behaviour, source, expected] of [
    ['has its entities decoded', '&frac12; ch&aacute;vena &#38; 1&nbsp;ovo', '½ chávena & 1 ovo'],
    ['has doubly encoded entities decoded', 'sal &amp;amp; pimenta d&amp;#39;aqui', "sal & pimenta d'aqui"],
    ['loses its tags, also encoded ones', '<a href="/x">2</a> &lt;b&gt;ovos&lt;/b&gt;<br>frescos', '2 ovos frescos'],
    ['loses styles and buttons with their content', 'sal<style>p{}</style><button>Comprar</button>', 'sal'],
    ['keeps signs that only resemble markup', 'natas <a 30%, M&Ms, 1 < 2', 'natas <a 30%, M&Ms, 1 < 2'],
    ['loses control and invisible characters', ' 2\u0000\u0085ovos\u202e\u200b \u2028\ud800', '2 ovos'],
    ['loses its bullet', '▢ 2 ovos', '2 ovos'],
    ['loses doubled parentheses and a space before a comma', '1 ovo , batido ((grande))', '1 ovo, batido (grande)']
  ]) {
    test(`${behaviour}`, () => assert.deepEqual(readIngredients([source, 'sal']), [expected, 'sal']))
  }

  test('may repeat, whereas blank entries and headings are none', () => {
    const entries = ['Para a massa:', 'sal', ' ', null, 'Para o molho:', 'sal', '2 ovos:']
    assert.deepEqual(readIngredients(entries), ['sal', 'sal', '2 ovos:'])
  })

  test('is a line of the text, if there is only one text', () => {
    for (const text of ['2 ovos\r\n\nsal', ['2 ovos<br>sal'], '<ul><li>2\novos<li>sal</ul>']) {
      assert.deepEqual(readIngredients(text), ['2 ovos', 'sal'])
    }
  })

  test('may be a PropertyValue, a value object or an entry of an ItemList', () => {
    const entries = [
      { '@type': 'PropertyValue', value: 200, unitText: 'g', name: 'farinha' },
      { '@value': 'sal' },
      { '@type': 'ItemList', name: 'Molho', itemListElement: ['azeite', { '@type': 'ListItem', item: 'alho' }] }
    ]
    assert.deepEqual(readIngredients(entries), ['200 g farinha', 'sal', 'azeite', 'alho'])
  })

  test('has its unit code translated, unless that is unknown', () => {
    const entries = [
      ['GRM', 'flour'],
      ['g21', 'milk'],
      ['C62', 'eggs'],
      ['handfuls', 'rocket']
    ].map(([unitCode, name]) => ({ '@type': 'PropertyValue', value: 2, unitCode, name }))
    assert.deepEqual(readIngredients(entries), ['2 g flour', '2 cup milk', '2 eggs', '2 handfuls rocket'])
  })

  test('of an unknown shape makes the recipe unreadable, rather than incomplete', () => {
    assert.deepEqual(parse(renderSoup({ recipeIngredient: ['sal', { food: 'ovo' }] })), { status: 'noRecipe' })
  })

  test('beyond the limits of the add field makes the recipe too long', () => {
    const [longest, most] = ['a'.repeat(MAX_INGREDIENT_LENGTH), Array(MAX_INGREDIENTS).fill('sal')]
    assert.deepEqual(readIngredients([longest]), [longest])
    assert.deepEqual(readIngredients(most), most)
    for (const recipeIngredient of [[`${longest}a`], [...most, 'sal']]) {
      assert.deepEqual(parse(renderSoup({ recipeIngredient })), { status: 'recipeTooLong' })
    }
  })
})

describe('a recipe in microdata', () => {
  const RECIPE_SCOPE = 'itemscope itemtype="https://schema.org/Recipe"'

  test('does not take the properties of the items within it', () => {
    const page = `<div ${RECIPE_SCOPE}>
      <p itemprop="author" itemscope itemtype="https://schema.org/Person"><b itemprop="name">Ana</b></p>
      <div ${RECIPE_SCOPE}><b itemprop="name">Bolo</b><b itemprop="recipeIngredient">3 ovos</b></div>
      <h1 itemprop="headline name">Sopa</h1><meta itemprop="recipeYield" content="4 doses">
      <ul><li itemprop="recipeIngredient"><b>2</b>\n<i>nabos</i><li itemprop="ingredients">1 l de &aacute;gua</ul>
    </div>`
    assert.deepEqual(readRecipe(page), PARSED_SOUP)
  })

  test('has each ingredient once if the list is marked as well as its items', () => {
    const items = '<li itemprop="recipeIngredient">2 nabos<li itemprop="recipeIngredient">sal'
    const page = `<div ${RECIPE_SCOPE}><ul itemprop="recipeIngredient">${items}</ul></div>`
    assert.deepEqual(readRecipe(page).ingredients, ['2 nabos', 'sal'])
  })

  test('gets the ingredients that follow an element which was closed too early', () => {
    const page = `<div ${RECIPE_SCOPE}><h1 itemprop="name">Sopa</h1></div><p itemprop="ingredients">2 nabos<br>sal`
    assert.deepEqual(readRecipe(page), { title: 'Sopa', ingredients: ['2 nabos', 'sal'], servings: null })
  })

  test('gives way to one in JSON-LD', () => {
    const page = `<div ${RECIPE_SCOPE}><b itemprop="recipeIngredient">3 ovos</b></div>${renderJsonLdPage(SOUP)}`
    assert.deepEqual(readRecipe(page), PARSED_SOUP)
  })
})

describe('a page without markup for its ingredients', () => {
  const LIST = '<ul><li>2 nabos<li><p>1 l</p><p>de água</p><li>sal</ul>'
  const INGREDIENTS = ['2 nabos', '1 l de água', 'sal']

  test('gives the list under its heading, up to the steps or the next heading', () => {
    for (const rest of ['<ol><li>Coza 10 min</ol>', '<h2>Veja também</h2><ul><li>5 sopas</ul>', '']) {
      const page = `<title>Sopa</title><nav><p>Ingredientes</p></nav><h2>Ingredientes</h2>${LIST}${rest}`
      assert.deepEqual(readRecipe(page), { title: 'Sopa', ingredients: INGREDIENTS, servings: null })
    }
  })

  test('gives the lists of all parts of the recipe', () => {
    const page = `<h2>Ingredients for the soup</h2>${LIST}<h2>Ingredients for the sauce</h2>${LIST}<h3>Top</h3>${LIST}`
    assert.deepEqual(readRecipe(page).ingredients, [...INGREDIENTS, ...INGREDIENTS, ...INGREDIENTS])
  })

  test('gives plain lines only if the method follows them', () => {
    const lines = `<p><b>Ingredientes:</b><br>${INGREDIENTS.join('<br>')}</p>`
    assert.deepEqual(readRecipe(`${lines}<p>Preparação</p>`).ingredients, INGREDIENTS)
    assert.deepEqual(parse(lines), { status: 'noRecipe' })
  })

  test('takes the title and servings of a recipe that lacks ingredients', () => {
    const page = `${renderSoup({ recipeIngredient: [] })}<h2>Ingredients</h2>${LIST}`
    assert.deepEqual(readRecipe(page), { ...PARSED_SOUP, ingredients: INGREDIENTS })
  })

  test('has no recipe without the heading, or without amounts', () => {
    for (const page of ['', `<h2>Compras</h2>${LIST}`, '<h2>Ingredients</h2><ul><li>Aqua<li>Glycerin<li>Parfum</ul>']) {
      assert.deepEqual(parse(page), { status: 'noRecipe' })
    }
  })
})

describe('a page with markup and its own list', () => {
  const LINES = ['2 leeks', '500 g potatoes', '1 l stock']
  const renderList = (lines: string[]) => `<ul><li>${lines.join('<li>')}</ul>`
  const read = (recipeIngredient: string[], list: string, heading = 'Ingredients') =>
    readRecipe(`${renderSoup({ recipeIngredient })}<h2>${heading}</h2>${list}`)

  for (const [flaw, marked] of Object.entries({
    'only keywords': ['Leek, Potato'],
    'only a placeholder': ['See below'],
    'only the first line': ['2 leeks'],
    'names without amounts': ['Leek', 'Potato', 'Stock'],
    'an amount in only one line': ['2 leeks', 'potatoes', 'stock'],
    'all lines in one string': [LINES.join(' ')],
    'all lines in a string that is too long': [LINES.join(' '.padEnd(MAX_INGREDIENT_LENGTH, '.'))]
  })) {
    test(`gives its list, with the markup’s title and servings, if the markup has ${flaw}`, () =>
      assert.deepEqual(read(marked, renderList(LINES)), { ...PARSED_SOUP, ingredients: LINES }))
  }

  test('gives its list under a German heading', () => {
    const lines = ['2 Stangen Lauch', '500 g Kartoffeln', '3 Eier', '1 l Brühe']
    for (const heading of ['Zutaten', 'Zutaten für 4 Personen', 'Zutaten (4 Portionen):'])
      for (const marked of [lines.slice(0, 2), ['Lauch', 'Kartoffel', 'Ei', 'Brühe']])
        assert.deepEqual(read(marked, renderList(lines), heading).ingredients, lines)
  })

  for (const [extra, list] of Object.entries({
    headings: renderList(['For the soup', 'Part 1', ...LINES, 'Part 2', 'To serve']),
    equipment: `${renderList(LINES)}<h3>Equipment</h3>${renderList(['1 pot', '1 blender', '1 ladle', '4 bowls'])}`,
    'other units': renderList([...LINES, '2 leeks', '1 lb potatoes', '4 cups stock (hot)']),
    'nutrition facts': renderList([...LINES, 'Calories 200', 'Fat 2 g', 'Protein 5 g', 'Sodium 1 g']),
    'another recipe': renderList(['2 eggs', '1 lime', '1 l oil', '1 onion', '2 pears', '3 figs', '1 leek']),
    'too many lines': renderList([...LINES, '1 lime', '2 pears', ...Array(MAX_INGREDIENTS).fill('3 figs')])
  })) {
    test(`gives the markup if its list is longer through ${extra}`, () =>
      assert.deepEqual(read(LINES, list).ingredients, LINES))
  }

  test('gives the markup’s names if its list has the amounts on lines of their own', () => {
    const names = ['oil', 'sugar', 'bacon']
    const list = renderList(['1 cup', 'oil', '2 tbsp', 'sugar', '5 slices', 'bacon'])
    assert.deepEqual(read(names, list).ingredients, names)
  })
})

describe('a page’s character set', () => {
  const page = renderSoup({ name: 'Pão \u0080' })
  const legacyBytes = (head: string) => Buffer.from(head + page, 'latin1')

  test('comes from the header, before the meta element', () => {
    assert.equal(readRecipe(legacyBytes('<meta charset=utf-8>'), 'text/html; charset="ISO-8859-1"').title, 'Pão €')
  })

  test('comes from the meta element, also late in the head', () => {
    const meta = '<meta http-equiv="Content-Type" content="text/html; charset=windows-1250">'
    assert.equal(readRecipe(legacyBytes(' '.repeat(5000) + meta)).title, 'Păo €')
  })

  test('comes from the byte order mark, before the header', () => {
    for (const encoding of ['utf8', 'utf16le'] as const) {
      const bytes = Buffer.from(`\ufeff${renderJsonLdPage(SOUP)}`, encoding)
      assert.deepEqual(readRecipe(bytes, 'text/html; charset=iso-8859-1'), PARSED_SOUP)
    }
  })

  test('is UTF-8 if none, or an unknown one, is declared', () => {
    for (const contentType of ['text/html', 'text/html; charset=none'])
      assert.equal(readRecipe(Buffer.from(renderSoup({ name: 'Pão €' })), contentType).title, 'Pão €')
  })

  test('that browsers refuse to decode gives no recipe', () => {
    assert.deepEqual(parse(page, 'text/html; charset=iso-2022-kr'), { status: 'noRecipe' })
  })
})

describe('the servings', () => {
  test('are read from the usual shapes of recipeYield', () => {
    for (const recipeYield of [
      4,
      '4',
      '4.0',
      'Serves 4',
      'Serves 4 in 20 minutes',
      '4-6 servings',
      '4 a 6 pessoas',
      'Makes 4 muffins',
      ['4', '4 porções'],
      '500 ml (4 raciones)',
      '1 loaf, serves 4',
      { '@type': 'QuantitativeValue', value: 4, unitText: 'servings' },
      { '@type': 'QuantitativeValue', minValue: 4, maxValue: 6 }
    ]) {
      assert.equal(readServings(recipeYield), 4, JSON.stringify(recipeYield))
    }
  })

  test('are null if recipeYield is missing or not a count', () => {
    for (const recipeYield of [
      undefined,
      '',
      'a few',
      0,
      1e6,
      '2.5',
      '1 ½',
      '500 ml',
      '1,5kg',
      'One 9-inch pie',
      ['2', '2 cups'],
      { '@type': 'QuantitativeValue', value: 750, unitCode: 'GRM' }
    ]) {
      assert.equal(readServings(recipeYield), null, JSON.stringify(recipeYield))
    }
  })
})

describe('a hostile page', () => {
  test('is too large if it has too many nested elements, JSON values or scripts, or too much markup', () => {
    for (const page of [
      '<div>'.repeat(600),
      renderSoup({ recipeIngredient: ['<b>'.repeat(600)] }),
      renderSoup({ recipeIngredient: ['<'.repeat(500_001)] }),
      renderSoup({ keywords: Array(200_000).fill(0) }),
      renderScript('"Recipe"').repeat(1001)
    ]) {
      assert.deepEqual(parse(page), { status: 'pageTooLarge' })
    }
  })

  test('gives the JSON-LD that comes before too many nested elements', () => {
    assert.deepEqual(readRecipe(renderJsonLdPage(SOUP) + '<div>'.repeat(600)), PARSED_SOUP)
  })

  test('does not overflow the stack with deep JSON', () => {
    const page = renderScript('{"a":['.repeat(30_000) + JSON.stringify(SOUP) + ']}'.repeat(30_000))
    assert.deepEqual(readRecipe(page), PARSED_SOUP)
  })

  const slowPage = { body: Buffer.from('<b>'.repeat(500) + '</i>'.repeat(5_000_000)), contentType: undefined }

  test('times out if it is not parsed by the deadline', async () => {
    assert.deepEqual(await parseInWorker(slowPage, { timeoutMs: 0, signal: undefined }), { status: 'siteTimeout' })
  })

  test('is no longer parsed once the signal is aborted', async () => {
    const controller = new AbortController()
    const parsing = parseInWorker(slowPage, { timeoutMs: 600_000, signal: controller.signal })
    controller.abort(new Error('left'))
    await assert.rejects(parsing, /left/)
  })
})
