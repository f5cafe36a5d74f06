import assert from 'node:assert/strict'
import { test } from 'node:test'
import nunjucks from 'nunjucks'
import { listViewTemplatePaths, NUNJUCKS_OPTIONS, VIEWS_FOLDER } from '../../src/http/response/views.ts'

test('nunjucks provides the loop variables index, length, first and last', () => {
  const template =
    '{% for x in xs %}{{ loop.index }}/{{ loop.length }}{% if loop.first %} first{% endif %}{% if not loop.last %}, {% endif %}{% endfor %}'
  const env = new nunjucks.Environment(null, { throwOnUndefined: true })
  assert.equal(env.renderString(template, { xs: ['a', 'b'] }), '1/2 first, 2/2')
})

test('every template compiles (a server compiles each only on first use)', () => {
  const env = new nunjucks.Environment(new nunjucks.FileSystemLoader(VIEWS_FOLDER), NUNJUCKS_OPTIONS)
  const files = listViewTemplatePaths()
  assert.ok(files.length > 20)
  for (const file of files) env.getTemplate(file, true)
})
