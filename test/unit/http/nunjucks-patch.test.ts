import assert from 'node:assert/strict'
import { test } from 'node:test'
import nunjucks from 'nunjucks'
import { patchNunjucks } from '../../../src/http/response/nunjucks-patch.ts'
import { NUNJUCKS_OPTIONS } from '../../../src/http/response/views.ts'

const TEMPLATES: Record<string, string> = {
  loopVariables: `{% for x in xs %}{{ x }} {{ loop.index }} {{ loop.index0 }} {{ loop.revindex }} {{ loop.revindex0 }}
    {{ loop.first }} {{ loop.last }} {{ loop.length }};{% endfor %}`,
  nestedLoops:
    '{% for x in xs %}{% for k, v in map %}{{ k }}={{ v }} {{ loop.index }},{% endfor %}{{ loop.index }};{% endfor %}',
  assignments:
    '{% set sum = 0 %}{% for x in xs %}{% set sum = sum + 1 %}{% set own = x %}{{ own }}{% endfor %}{{ sum }} {{ own or "-" }}',
  macros:
    '{% macro row(x, mark = "*") %}{% set y = x %}{{ mark }}{{ y }}{% endmacro %}{% for x in xs %}{{ row(x) }}{% endfor %}',
  partial: '{% set title = "inner" %}{{ title }} {{ x }} {{ loop.index }}',
  includes: '{% for x in xs %}{% include "partial" %}{% endfor %}{{ title }}',
  escaping:
    '{% for character in characters %}{{ character }}{{ "a" + character + "b" }}{{ character | escape }}{% endfor %}'
}

function renderAll() {
  const loader = { getSource: (name: string) => ({ src: TEMPLATES[name] ?? '', path: name, noCache: false }) }
  const env = new nunjucks.Environment(loader, NUNJUCKS_OPTIONS)
  const characters = Array.from({ length: 0x3000 }, (_, code) => String.fromCharCode(code))
  const variables = { xs: ['<a>', 'b', "'c'"], map: { one: 1, two: '&' }, title: 'outer', characters }
  return Object.keys(TEMPLATES)
    .filter(name => name !== 'partial')
    .map(name => env.render(name, variables))
}

test('the patched nunjucks renders what the original does', () => {
  const listPatched = () => [Reflect.get(nunjucks.runtime, 'Frame').prototype.set, Reflect.get(nunjucks.lib, 'escape')]
  const originals = listPatched()
  const expected = renderAll()
  patchNunjucks()
  for (const [index, patched] of listPatched().entries()) assert.notEqual(patched, originals[index])
  assert.deepEqual(renderAll(), expected)
  assert.match(expected[0] ?? '', /^&lt;a&gt; 1 0 3 2\s+true false 3;/)
})
