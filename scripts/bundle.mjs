import { createHash } from 'node:crypto'
import { readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { basename, extname, join } from 'node:path'
import { promisify } from 'node:util'
import { brotliCompress, constants, gzip } from 'node:zlib'
import { build } from 'esbuild'

/** The oldest that everything has to work in; `test/browser/old-browsers.ts` holds it to that. */
const BROWSER_TARGETS = ['safari14', 'chrome87', 'firefox84']

const compressors = {
  br: content => promisify(brotliCompress)(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 11 } }),
  gz: content => promisify(gzip)(content, { level: 9 })
}

const listFiles = async folder =>
  (await readdir(folder, { withFileTypes: true }))
    .filter(entry => entry.isFile())
    .map(entry => join(folder, entry.name))

const PUBLIC_PATH = '/static'

/** Scripts whose asset name differs from their file's. Open tabs of earlier releases request them by these names. */
const ASSET_NAMES = { print: 'paper', suggestions: 'usual', 'legacy-outbox': 'earlier', 'service-worker': 'worker' }

function getAssetName(file) {
  const name = basename(file, '.ts')
  return ASSET_NAMES[name] ?? name
}

/** The one script that fetches another. Each is a file whole: what both use is in both, or it would be a third to wait for. */
const isApp = ({ out }) => out === 'app'
const hashedImportsPlugin = hashedNames => ({
  name: 'hashed-dynamic-imports',
  setup(build) {
    build.onResolve({ filter: /./ }, ({ kind, path }) =>
      kind === 'dynamic-import'
        ? { path: `${PUBLIC_PATH}/${hashedNames[`${getAssetName(path)}.js`]}`, external: true }
        : undefined
    )
  }
})

/** Packages with native code, which is looked for beside them; two that others ask for, and go without; one that servers load late. */
const EXTERNAL_PACKAGES = ['argon2', '@photostructure/sqlite', 'sharp', 'pg-native', 'chokidar', 'openid-client']

/**
 * What keeps its name from build to build: the command, the process that it starts for files, and what either loads only once
 * it needs it, which may be after a build beside it; the others are asked for by tests and the lab.
 */
const ENTRY_POINTS = [
  ...[
    'cli',
    'files/worker',
    'files/picture',
    'lists/import-export/parsers/workbook',
    'lists/import-export/parsers/read-thread'
  ],
  ...['server', 'open-store', 'config/config', 'store/events']
]

/**
 * Makes the programs of src/, with the packages that they use, into `toDir`. As a thousand files, each looked up and read by
 * itself, they would take half as long again to start.
 */
export const bundlePrograms = (root, toDir) =>
  build({
    absWorkingDir: root,
    entryPoints: ENTRY_POINTS.map(name => `src/${name}.ts`),
    outdir: toDir,
    entryNames: '[name]',
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    external: EXTERNAL_PACKAGES,
    // Older packages call it, and modules have none.
    banner: { js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);" },
    logLevel: 'warning'
  })

/**
 * Makes what browsers get, into an emptied `toDir`: a bundle of each script directly in web/ and each file of static/, under
 * a name with a hash of what is in it, with compressed siblings. `manifest.json` has for each plain name the hashed one.
 */
export async function bundle(root, toDir) {
  await rm(toDir, { recursive: true, force: true })
  const sources = [...(await listFiles(join(root, 'web/entries'))), join(root, 'web/service-worker.ts')]
  const scripts = sources.map(file => ({ in: file, out: getAssetName(file) }))
  const staticFiles = await listFiles(join(root, 'static'))
  const hashedNames = {}
  const bundleEntries = async (entryPoints, plugins = []) => {
    const { metafile } = await build({
      absWorkingDir: root,
      entryPoints,
      plugins,
      outdir: toDir,
      entryNames: '[name].[hash]',
      assetNames: '[name].[hash]',
      // What is in pages, too, is not beside what it names there.
      publicPath: PUBLIC_PATH,
      loader: { '.svg': 'copy', '.png': 'copy' },
      bundle: true,
      minify: true,
      format: 'esm',
      charset: 'utf8',
      target: BROWSER_TARGETS,
      // esbuild takes Safari 14.0 for a browser without it, for a bug in a corner that nothing here comes near.
      supported: { destructuring: true },
      metafile: true,
      logLevel: 'warning'
    })
    for (const output of Object.keys(metafile.outputs)) {
      const name = basename(output)
      hashedNames[name.replace(/\.[0-9A-Z]{8}(?=\.\w+$)/, '')] = name
    }
  }
  const [appScripts, otherScripts] = [scripts.filter(isApp), scripts.filter(file => !isApp(file))]
  await bundleEntries([...otherScripts, ...staticFiles.filter(file => extname(file) !== '.webmanifest')])
  await bundleEntries(appScripts, [hashedImportsPlugin(hashedNames)])
  for (const file of staticFiles.filter(other => extname(other) === '.webmanifest'))
    await addWebManifest(file, hashedNames, toDir)
  await Promise.all(Object.values(hashedNames).map(name => compress(join(toDir, name))))
  await writeFile(join(toDir, 'manifest.json'), JSON.stringify(hashedNames))
}

/** esbuild does not look into it: its icons get their hashed names here. */
async function addWebManifest(file, hashedNames, toDir) {
  const content = JSON.parse(await readFile(file, 'utf8'))
  for (const icon of content.icons) icon.src = hashedNames[icon.src]
  const text = JSON.stringify(content)
  const hash = createHash('sha256').update(text).digest('hex').slice(0, 8).toUpperCase()
  const name = basename(file)
  hashedNames[name] = name.replace('.', `.${hash}.`)
  await writeFile(join(toDir, hashedNames[name]), text)
}

async function compress(file) {
  const content = await readFile(file)
  await Promise.all(
    Object.entries(compressors).map(async ([suffix, compressor]) =>
      writeFile(`${file}.${suffix}`, await compressor(content))
    )
  )
}
