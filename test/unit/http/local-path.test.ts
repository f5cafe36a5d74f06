import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { toSafeLocalPath } from '../../../src/http/request/local-path.ts'
import { fc } from '../../helper/fast-check.ts'
import { reduceCaseCountInQuickRun } from '../../helper/quick-run.ts'

const site = 'https://shop.example'

/** Returns the URL that a browser on this site navigates to for `path`. */
const resolveInBrowser = (path: string) => new URL(path, `${site}/login`)

describe('toSafeLocalPath', () => {
  test('returns a same-site path, normalised as a browser would', () => {
    for (const [input, expected] of [
      ['/', '/'],
      ['/conta', '/conta'],
      ['/carrinho/?before=7', '/carrinho/?before=7'],
      ['/carrinho/?product_type=P%C3%A3o&next=//evil.test', '/carrinho/?product_type=P%C3%A3o&next=//evil.test'],
      ['/carrinho/?local=Pão', '/carrinho/?local=P%C3%A3o'],
      ['/a/./b/../c#d', '/a/c#d'],
      ['/a//b', '/a//b'],
      ['/@evil.test', '/@evil.test'],
      ['/:80/x', '/:80/x']
    ] as const) {
      assert.equal(toSafeLocalPath(input), expected, input)
    }
  })

  test('returns undefined for off-site URLs however they are disguised, and for invalid input', () => {
    for (const input of [
      '//evil.test',
      '///evil.test',
      '/.//evil.test',
      '/x/..//evil.test',
      '/x/y/../..//evil.test',
      '/%2e//evil.test',
      '/%2E%2e//evil.test',
      '/x/%2e%2e//evil.test',
      '/.%2e//evil.test',
      '/././/evil.test',
      '/\\evil.test',
      '/.\\/evil.test',
      '/x/..\\/evil.test',
      '\\\\evil.test',
      '/\t/evil.test',
      '/.\t//evil.test',
      '/\n/evil.test',
      '/\r\nset-cookie: a=b',
      ' //evil.test',
      'https://evil.test/',
      'https:evil.test',
      'javascript:alert(1)',
      'evil.test',
      '?next=1',
      '',
      `/${'x'.repeat(4000)}`
    ]) {
      assert.equal(toSafeLocalPath(input), undefined, JSON.stringify(input))
    }
    for (const input of [undefined, null, 7, ['/conta'], { toString: () => '/conta' }]) {
      assert.equal(toSafeLocalPath(input), undefined)
    }
  })

  test('never returns a path that a browser resolves to another origin', () => {
    const piece = fc.oneof(
      {
        weight: 5,
        arbitrary: fc.constantFrom('/', '//', '.', '..', '/.', '/..', '%2e', '%2E', '%2f', '%5c', '\\', 'x')
      },
      {
        weight: 2,
        arbitrary: fc.constantFrom('evil.test', '@', ':', '?', '#', '\t', '\n', '\r', ' ', '\u0000', '%09')
      },
      {
        weight: 1,
        arbitrary: fc.constantFrom('http:', 'javascript:', '／', '。', '\u2028', '\ufeff', '\ud800', '[', ']')
      },
      { weight: 1, arbitrary: fc.string({ unit: 'binary', maxLength: 5 }) }
    )
    const paths = fc.array(piece, { maxLength: 12 }).map(pieces => pieces.join(''))
    let accepted = 0
    fc.assert(
      fc.property(
        fc.oneof(
          paths,
          paths.map(path => `/${path}`),
          fc.webUrl(),
          fc.string()
        ),
        input => {
          const path = toSafeLocalPath(input)
          if (path === undefined) return
          accepted += 1
          assert.match(path, /^\/(?!\/)[\x21-\x7e]*$/)
          assert.ok(!path.includes('\\') || path.indexOf('\\') > path.search(/[?#]/), path)
          assert.equal(resolveInBrowser(path).origin, site)
          assert.equal(toSafeLocalPath(path), path, 'the result is stable')
        }
      ),
      { numRuns: reduceCaseCountInQuickRun(5000) }
    )
    assert.ok(accepted > reduceCaseCountInQuickRun(500), `only ${accepted} paths were accepted`)
  })
})
