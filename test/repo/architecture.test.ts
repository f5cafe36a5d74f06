// The rules of docs/architecture.md, checked on the source text.

import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { describe, test } from 'node:test'
import { REPO_ROOT } from '../helper.ts'

interface SourceFile {
  /** Relative to the repository, with forward slashes. */
  path: string
  /** The source without comments. */
  text: string
  /** The imported files of this repository, including dynamic and type-only imports. */
  imports: string[]
  /** The imported files without those of `import type` and `export type`. */
  runTimeImports: string[]
  packages: string[]
}

const listSpecifiers = (text: string): string[] =>
  [...text.matchAll(/\b(?:from|import)\s*['"]([^'"]+)['"]|\b(?:import|require)\s*\(\s*['"]([^'"]+)['"]\s*\)/g)].map(
    ([, named, dynamic]) => named ?? dynamic ?? ''
  )

function readSource(path: string): SourceFile {
  const text = readFileSync(join(REPO_ROOT, path), 'utf8').replace(/^\s*\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, '')
  const isRelative = (specifier: string) => specifier.startsWith('.')
  const listImports = (source: string) =>
    listSpecifiers(source)
      .filter(isRelative)
      .map(specifier => posix.join(posix.dirname(path), specifier))
  return {
    path,
    text,
    imports: listImports(text),
    runTimeImports: listImports(text.replace(/^(?:import type |export type \{)[^']*'.*$/gm, '')),
    packages: listSpecifiers(text).filter(specifier => !isRelative(specifier) && !specifier.startsWith('node:'))
  }
}

const readFolder = (folder: string): SourceFile[] =>
  readdirSync(join(REPO_ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter(path => path.endsWith('.ts'))
    .map(path => readSource(`${folder}/${path.replaceAll('\\', '/')}`))

const serverFiles = readFolder('src')
const browserFiles = readFolder('web')
const allFiles = [...serverFiles, ...browserFiles, ...['lab', 'bench', 'scripts', 'test'].flatMap(readFolder)]
const filesByPath = new Map(allFiles.map(file => [file.path, file]))

/** Asserts that `findViolations` returns nothing for any of the files. */
function assertNoViolations(files: SourceFile[], findViolations: (file: SourceFile) => string[]): void {
  assert.notEqual(files.length, 0)
  assert.deepEqual(
    files.flatMap(file => findViolations(file).map(violation => `${file.path}: ${violation}`)),
    []
  )
}

function assertNoCycle(nodes: string[], listTargets: (node: string) => string[]): void {
  const checked = new Set<string>()
  const visit = (node: string, trail: string[]): void => {
    assert.ok(!trail.includes(node), [...trail, node].join(' → '))
    if (checked.has(node)) return
    for (const target of listTargets(node)) visit(target, [...trail, node])
    checked.add(node)
  }
  assert.notEqual(nodes.length, 0)
  for (const node of nodes) visit(node, [])
}

const findMatches = (text: string, pattern: RegExp): string[] => text.match(new RegExp(pattern, 'gm')) ?? []

/** The server's layers, the highest first. A file may import from its own layer and from those below. */
const LAYERS = {
  commands: /^src\/(cli\.ts|server\.ts|pruning\.ts|warm-up\.ts|commands\/|safety\/|archive\/)/,
  app: /^src\/(app|routes|services|open-store)\.ts/,
  features: /^src\/features\//,
  http: /^src\/http\//,
  mail: /^src\/mail\//,
  push: /^src\/push\//,
  recipeLinks: /^src\/recipe-links\//,
  accounts: /^src\/accounts\//,
  lists: /^src\/lists\//,
  cluster: /^src\/cluster\//,
  store: /^src\/store\//,
  outbound: /^src\/outbound\//,
  files: /^src\/files\//,
  formats: /^src\/formats\//,
  text: /^src\/text\//,
  model: /^src\/model\//,
  shared: /^(src\/(config|i18n|shared)|locales)\//
}

const getLayerIndex = (path: string): number => Object.values(LAYERS).findIndex(pattern => pattern.test(path))
const isInLayer = (path: string, ...layers: (keyof typeof LAYERS)[]) => layers.some(layer => LAYERS[layer].test(path))
const findFeature = (path: string) => /^src\/features\/([\w-]+)\//.exec(path)?.[1]

function assertNoFolderCycle(pattern: RegExp, listImports: (file: SourceFile) => string[]): void {
  const findFolder = (path: string) => pattern.exec(path)?.[0] ?? []
  assertNoCycle(
    serverFiles.flatMap(({ path }) => findFolder(path)),
    folder =>
      serverFiles
        .filter(({ path }) => path.startsWith(folder))
        .flatMap(file => listImports(file).flatMap(findFolder))
        .filter(target => target !== folder)
  )
}

describe('the server’s layers', () => {
  test('every file belongs to a layer', () => {
    assertNoViolations(serverFiles, ({ path }) => (getLayerIndex(path) < 0 ? ['no layer'] : []))
  })

  test('imports point downwards, including imports of types', () => {
    assertNoViolations(serverFiles, ({ path, imports }) =>
      imports.filter(target => getLayerIndex(target) < getLayerIndex(path))
    )
  })

  test('the folders of src/lists form no cycle at run time', () => {
    assertNoFolderCycle(/^src\/lists\/[\w-]+\//, ({ runTimeImports }) => runTimeImports)
  })

  test('the folders of src/model form no cycle, including imports of types', () => {
    assertNoFolderCycle(/^src\/model\/[\w-]+\//, ({ imports }) => imports)
  })

  test('the folders of src/text, and the files beside them, form no cycle, including imports of types', () => {
    const findFolder = (path: string) => (path.startsWith('src/text/') ? posix.dirname(path) : [])
    assertNoCycle(
      serverFiles.flatMap(({ path }) => findFolder(path)),
      folder =>
        serverFiles
          .filter(({ path }) => findFolder(path) === folder)
          .flatMap(({ imports }) => imports.flatMap(findFolder))
          .filter(target => target !== folder)
    )
  })

  test('only one file knows how a note shows amounts, and no rule of a row depends on it', () => {
    const decoder = 'src/model/row/columns.ts'
    assertNoViolations(
      [...serverFiles, ...browserFiles].filter(({ path }) => path !== decoder && !isInLayer(path, 'text', 'formats')),
      ({ path, text, imports }) => [
        ...findMatches(text, /≈|\^\\\+ |startsWith\('\+ /),
        ...imports.filter(target => target === decoder && path.startsWith('src/model/row/'))
      ]
    )
  })

  test('no feature imports another', () => {
    assertNoViolations(
      serverFiles.filter(({ path }) => findFeature(path)),
      ({ path, imports }) => imports.filter(target => ![undefined, findFeature(path)].includes(findFeature(target)))
    )
  })

  test('features contain no services or queries', () => {
    assertNoViolations(
      serverFiles.filter(({ path }) => findFeature(path)),
      ({ text }) => findMatches(text, /^export (?:function|const) \w+(?:Service|Queries)\b/)
    )
  })

  test('the connection pool imports nothing from outside its folder', () => {
    assertNoViolations(
      serverFiles.filter(({ path }) => path.startsWith('src/store/pool/')),
      ({ imports, packages }) => [...imports.filter(target => !target.startsWith('src/store/pool/')), ...packages]
    )
  })

  test('the file store imports no other layer, and no other layer imports sharp', () => {
    assertNoViolations(serverFiles, ({ path, imports, packages }) =>
      isInLayer(path, 'files')
        ? imports.filter(target => !isInLayer(target, 'files'))
        : packages.filter(name => name === 'sharp')
    )
  })

  test('only commands, app, features and http import Fastify', () => {
    assertNoViolations(
      serverFiles.filter(({ path }) => !isInLayer(path, 'commands', 'app', 'features', 'http')),
      ({ packages }) => packages.filter(name => /fastify/.test(name))
    )
  })

  test('only the store imports database drivers, and routes build no queries', () => {
    const mayBuildQueries = (path: string) => isInLayer(path, 'accounts', 'lists') || path.endsWith('/queries.ts')
    assertNoViolations(
      serverFiles.filter(({ path }) => !isInLayer(path, 'store')),
      ({ path, packages }) =>
        packages
          .filter(name => /^(drizzle-orm|mysql2|pg|@photostructure\/sqlite)(\/|$)/.test(name))
          .filter(name => name !== 'drizzle-orm' || !mayBuildQueries(path))
    )
  })

  test('only the access check reads the list id from a request’s path', () => {
    assertNoViolations(
      serverFiles.filter(({ path }) => path !== 'src/http/auth/list-access.ts'),
      ({ text }) => findMatches(text, /\bparams(?: as \{[^}]*|\.)\blist\b/)
    )
  })

  test('list services do not import the listener that learns shop orders', () => {
    assertNoViolations(
      serverFiles.filter(({ path }) => isInLayer(path, 'lists') && !path.startsWith('src/lists/shops/')),
      ({ imports }) => imports.filter(target => target === 'src/lists/shops/learning.ts')
    )
  })

  test('results are told apart by their status, not by their members', () => {
    assertNoViolations(serverFiles, ({ text }) => findMatches(text, /'\w+' in (?:result|outcome)\b/))
  })

  test('only config/ reads the environment', () => {
    assertNoViolations(
      serverFiles.filter(({ path }) => !path.startsWith('src/config/')),
      ({ text }) => findMatches(text, /\bprocess\s*\.\s*env\b|\benv\b.*from 'node:process'/)
    )
  })

  test('only server.ts and cli.ts end the process', () => {
    assertNoViolations(
      serverFiles.filter(({ path }) => !['src/server.ts', 'src/cli.ts'].includes(path)),
      ({ text }) => findMatches(text, /\bprocess\s*\.\s*(exit|abort|kill|reallyExit)\b/)
    )
  })
})

/** The browser's layers, the highest first. Parts of one layer do not import each other. */
const BROWSER_LAYERS = [
  ['entries', 'service-worker.ts'],
  ['elements', 'cluster', 'push'],
  ['outbox', 'offline'],
  ['shared']
]

/** Returns the files of src/ that browser scripts load, directly or through other files. */
function listServerFilesInBrowsers(): SourceFile[] {
  const loaded = new Set(browserFiles.map(({ path }) => path))
  for (const path of loaded) for (const target of filesByPath.get(path)?.runTimeImports ?? []) loaded.add(target)
  return serverFiles.filter(({ path }) => loaded.has(path))
}

describe('the browser’s layers', () => {
  const getPart = (path: string) => path.split('/')[1] ?? ''
  const getIndex = (path: string) => BROWSER_LAYERS.findIndex(parts => parts.includes(getPart(path)))

  test('imports point downwards', () => {
    assertNoViolations(browserFiles, ({ path, imports }) =>
      imports.filter(
        target => target.startsWith('web/') && getPart(target) !== getPart(path) && getIndex(target) <= getIndex(path)
      )
    )
  })

  test('browsers load nothing from src/lists, and only the layers text, model and shared', () => {
    assertNoViolations(listServerFilesInBrowsers(), ({ path }) =>
      isInLayer(path, 'text', 'model', 'shared') ? [] : ['loaded by a browser script']
    )
  })

  test('the files of src/ that browsers load import no package and no module of Node', () => {
    assertNoViolations(listServerFilesInBrowsers(), ({ packages, text }) => [
      ...packages,
      ...findMatches(text, /\bnode:/)
    ])
  })
})

/** Former names whose meaning a reader had to guess. */
const RETIRED_NAMES = `
  Again Answer answerBarely answers Ask ask Asked askedBy askOnce baseOf Belonging CalledOff cartRules Carts carts
  claimCalm DatabaseOutlook Decision Detail Done doubtOf Entry family fieldsOf FileList findUnrest firstBefore
  firstReleasesForm flood FloodLog forEveryEngine forgetPages formOf goTo guestDoor Heard ifReached inWords isAway
  isForeign isKnown isLasting isToldToWait keepListsHere keepPage Kept keyOf Lasting lenienceOf Lifecycle Line line
  lines listDoor Lists Made make makeRoom MAX_OF_ITEM MAX_SENT_MB membersOnly nameOf nameOfList nothingWrong
  NotRead NotThere OF_WRITES ONE OpenList Order ownValues pageKey Parts patiently placeOfItems press Program
  programs Proof Question ReadFile Recognised Refusal refusal refusals refuseButton Refused refuseForm Said say Seen
  seenBy sentValues SessionProof signOfLife signupDoor SPELLING Stage suffices Survey takeBack takeTurns thing Told
  typed UploadRoom uploadRoom Verdict Visitor whole wind withinMs withoutUnseen Wrong
`
  .trim()
  .split(/\s+/)

describe('the whole repository', () => {
  test('has no import cycle, including imports of types', () => {
    assertNoCycle([...filesByPath.keys()], path => filesByPath.get(path)?.imports ?? [])
  })

  test('exports no retired name, and no name built on a retired pattern', () => {
    assertNoViolations(allFiles, ({ text }) =>
      [...text.matchAll(/^export (?:async )?(?:function\*?|const|class|interface|type) (\w+)/gm)]
        .map(([, name = '']) => name)
        .filter(name => RETIRED_NAMES.includes(name) || /[a-z](Of|Rules|Parts|Door)$|^MOST_/.test(name))
    )
  })

  test('waits for a page with waitForPageCondition, which works under the Content Security Policy', () => {
    assertNoViolations(allFiles, ({ text }) => findMatches(text, /\.waitForFunction\(/))
  })

  test('spreads no object literal into another', () => {
    assertNoViolations(allFiles, ({ text }) => findMatches(text, /\.{3}\{/))
  })
})
