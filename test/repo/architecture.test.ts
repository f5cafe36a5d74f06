import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { describe, test } from 'node:test'
import { REPO_ROOT } from '../helper.ts'

const src = join(REPO_ROOT, 'src')

interface SourceFile {
  /** Relative to src/, with forward slashes. */
  path: string
  text: string
  /** Our own files, relative to src/. */
  own: string[]
  packages: string[]
}

function readSource(path: string, folder = src): SourceFile {
  const text = readFileSync(join(folder, path), 'utf8').replace(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, '')
  const specifiers = [
    ...text.matchAll(/\b(?:from|import)\s*['"]([^'"]+)['"]|\b(?:import|require)\s*\(\s*['"]([^'"]+)['"]\s*\)/g)
  ].map(([, named, dynamic]) => named ?? dynamic ?? '')
  const isOwn = (specifier: string) => specifier.startsWith('.')
  return {
    path,
    text,
    own: specifiers.filter(isOwn).map(specifier => posix.join(posix.dirname(path), specifier)),
    packages: specifiers.filter(specifier => !isOwn(specifier) && !specifier.startsWith('node:'))
  }
}

const files = readdirSync(src, { recursive: true, encoding: 'utf8' })
  .filter(path => path.endsWith('.ts'))
  .map(path => readSource(path.replaceAll('\\', '/')))

/** The rooms of the house, the highest first. A file may import from its own room and from those below. */
const rooms: [name: string, holds: RegExp][] = [
  ['commands', /^(cli|commands|server|healthcheck|pruning)\.ts$/],
  ['app', /^app\.ts$/],
  ['features', /^features\//],
  ['http', /^http\//],
  ['mail', /^mail\//],
  ['accounts', /^accounts\//],
  ['lists', /^lists\//],
  ['server state', /^(lifecycle|open-store)\.ts$/],
  ['store', /^store\//],
  ['files', /^files\//]
]
/** What any room may use, and which uses no room itself. */
const isShared = (path: string) =>
  /^(config|i18n)\/|^((features|lists)\/[\w-]+|mail)\/texts\.\w+\.ts$/.test(path) ||
  [
    'heartbeat-intervals.ts',
    'errors.ts',
    'field-error.ts',
    'form-schema.ts',
    'keys.ts',
    'normalize-email.ts',
    'release.ts',
    'text.ts'
  ].includes(path)

/** The room's number from above; -1 for what is shared. */
const roomOf = (path: string): number => (isShared(path) ? -1 : rooms.findIndex(([, holds]) => holds.test(path)))
const isIn = (path: string, ...names: string[]) => names.includes(rooms[roomOf(path)]?.[0] ?? '')
const featureOf = (path: string) => (isShared(path) ? undefined : /^features\/([\w-]+)\//.exec(path)?.[1])
/** Files with statements for the database. */
const hasQueries = (path: string) => /(^|[/-])queries\.ts$/.test(path)

function offenders(isWrong: (file: SourceFile) => string[]): string[] {
  return files.flatMap(file => isWrong(file).map(what => `${file.path}: ${what}`))
}

describe('the house', () => {
  test('has files, and each has its room', () => {
    assert.ok(files.length > 10)
    assert.deepEqual(
      files.map(file => file.path).filter(path => roomOf(path) < 0 && !isShared(path)),
      []
    )
  })

  test('is imported downwards only, types too', () => {
    assert.deepEqual(
      offenders(file =>
        file.own
          // It puts the queries of all rooms together.
          .filter(target => file.path !== 'open-store.ts' || !(isIn(target, 'accounts', 'lists') || hasQueries(target)))
          .filter(target => roomOf(target) >= 0 && (isShared(file.path) || roomOf(target) < roomOf(file.path)))
      ),
      []
    )
  })

  test('has no feature that imports another', () => {
    assert.deepEqual(
      offenders(file =>
        featureOf(file.path) === undefined
          ? []
          : file.own.filter(target => ![undefined, featureOf(file.path)].includes(featureOf(target)))
      ),
      []
    )
  })

  test('keeps the pool apart: it imports nothing of ours', () => {
    assert.deepEqual(
      offenders(file =>
        file.path.startsWith('store/pool/')
          ? file.own.filter(target => !target.startsWith('store/pool/')).concat(file.packages)
          : []
      ),
      []
    )
  })

  test('keeps files apart: they import nothing of ours, and the library of pictures is imported nowhere else', () => {
    assert.deepEqual(
      offenders(file =>
        isIn(file.path, 'files')
          ? file.own.filter(target => !target.startsWith('files/'))
          : file.packages.filter(name => name === 'sharp')
      ),
      []
    )
  })

  test('has every import lead somewhere', () => {
    const known = new Set(files.map(file => file.path))
    assert.deepEqual(
      offenders(file => file.own.filter(target => target.endsWith('.ts') && !known.has(target))),
      []
    )
  })

  test('has nothing in a circle, of types neither', () => {
    const byPath = new Map(files.map(file => [file.path, file]))
    const done = new Set<string>()
    const visit = (path: string, trail: string[]): void => {
      assert.ok(!trail.includes(path), [...trail, path].join(' → '))
      if (done.has(path)) return
      for (const target of byPath.get(path)?.own ?? []) visit(target, [...trail, path])
      done.add(path)
    }
    for (const file of files) visit(file.path, [])
  })

  test('speaks HTTP in commands, app, features and http alone', () => {
    assert.deepEqual(
      offenders(file =>
        isIn(file.path, 'commands', 'app', 'features', 'http')
          ? []
          : file.packages.filter(name => /fastify/.test(name)).concat(file.own.filter(target => isIn(target, 'http')))
      ),
      []
    )
  })

  test('keeps the database drivers, and what drizzle has for each, in store; pages make no queries', () => {
    assert.deepEqual(
      offenders(file =>
        isIn(file.path, 'store')
          ? []
          : file.packages
              .filter(name => /^(drizzle-orm|mysql2|pg|@photostructure\/sqlite)(\/|$)/.test(name))
              .filter(
                name => name !== 'drizzle-orm' || !(isIn(file.path, 'accounts', 'lists') || hasQueries(file.path))
              )
      ),
      []
    )
  })

  test('finds the list of a request at one door', () => {
    assert.deepEqual(
      offenders(file =>
        file.path !== 'http/auth/list-access.ts' && /\bparams(?: as \{[^}]*|\.)\blist\b/.test(file.text)
          ? ['params.list']
          : []
      ),
      []
    )
  })

  test('lets no rule of lists know who listens to its changes', () => {
    assert.deepEqual(
      offenders(file =>
        isIn(file.path, 'lists') && !file.path.startsWith('lists/shops/')
          ? file.own.filter(target => target === 'lists/shops/learning.ts')
          : []
      ),
      []
    )
  })

  test('reads the environment in config/ only', () => {
    assert.deepEqual(
      offenders(file =>
        !file.path.startsWith('config/') && /\bprocess\s*\.\s*env\b|\benv\b.*from 'node:process'/.test(file.text)
          ? ['process.env']
          : []
      ),
      []
    )
  })

  test('ends the process in server.ts and cli.ts only', () => {
    assert.deepEqual(
      offenders(file =>
        !['server.ts', 'cli.ts'].includes(file.path) &&
        /\bprocess\s*\.\s*(exit|abort|kill|reallyExit)\b/.test(file.text)
          ? ['process.exit']
          : []
      ),
      []
    )
  })
})

describe('the browser’s side', () => {
  const web = join(REPO_ROOT, 'web')
  const scripts = readdirSync(web, { recursive: true, encoding: 'utf8' })
    .filter(path => path.endsWith('.ts'))
    .map(path => readSource(path.replaceAll('\\', '/'), web))
  /** The highest first: a script may import from its own floor and from those below. */
  const partOf = (path: string) => (dirname(path) === '.' ? path : (path.split('/')[0] ?? ''))
  const webFloors = [
    [
      'app.ts',
      'cluster.ts',
      'shops.ts',
      'pictures.ts',
      'print.ts',
      'suggestions.ts',
      'email.ts',
      'guest.ts',
      'worker.ts'
    ],
    ['morph.ts', 'hints.ts', 'legacy-outbox.ts'],
    ['elements', 'cluster'],
    ['outbox', 'offline'],
    ['shared']
  ]
  const webFloorOf = (path: string) => webFloors.findIndex(parts => parts.includes(partOf(path)))

  test('is imported downwards only, and neither page’s scripts by the other’s', () => {
    assert.ok(scripts.length > 15)
    const wrong = scripts.flatMap(({ path, own }) =>
      own
        .filter(target => !target.startsWith('../'))
        .filter(target => {
          const [from, to] = [webFloorOf(path), webFloorOf(target)]
          return to < from || (from === to && partOf(path) !== partOf(target))
        })
        .map(target => `${path}: ${target}`)
    )
    assert.deepEqual(wrong, [])
  })

  /** What is read alike on both sides. */
  const both = [
    'text.ts',
    'field-error.ts',
    'normalize-email.ts',
    'i18n/times.ts',
    'accounts/email-typos.ts',
    ...['quantity', 'as-text', 'shop-field'].map(it => `lists/${it}.ts`),
    ...readdirSync(join(src, 'lists/quick-entry')).map(it => `lists/quick-entry/${it}`)
  ]

  test('has of the server the types of its texts and what both read alike, and the server nothing of it', () => {
    const server = scripts.flatMap(({ path, text }) =>
      [...text.matchAll(/^import (?!type\b)[^;]*?'(?:\.\.\/)+src\/(.*)'$/gm)]
        .filter(([, target = '']) => !both.includes(target))
        .map(([line]) => `${path}: ${line}`)
    )
    assert.deepEqual(server, [])
    assert.deepEqual(
      offenders(file => file.own.filter(target => target.startsWith('../web'))),
      []
    )
  })

  test('reads alike what needs no server: only such files, and types of the texts', () => {
    const wanted = files.filter(({ path }) => both.includes(path))
    assert.equal(wanted.length, both.length)
    assert.deepEqual(
      wanted.flatMap(({ path, own, packages, text }) => [
        ...own.filter(target => !both.includes(target) && target !== 'i18n/catalogue.ts'),
        ...packages,
        ...(/\bnode:/.test(text) ? [`${path}: node`] : [])
      ]),
      []
    )
  })
})
