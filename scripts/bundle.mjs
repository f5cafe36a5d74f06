import { createHash, randomUUID } from 'node:crypto'
import { cp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { basename, extname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { brotliCompress, constants, gzip } from 'node:zlib'
import { build } from 'esbuild'

/** The oldest supported browsers. `test/browser/old-browsers.ts` enforces them. */
const BROWSER_TARGETS = ['safari14', 'chrome87', 'firefox84']

const compressors = {
  br: content => promisify(brotliCompress)(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 11 } }),
  gz: content => promisify(gzip)(content, { level: 9 })
}

/** Returns false for the files that editors and file managers leave behind, such as `.main.css.swp` and `.DS_Store`. */
export const isSourceName = name => !/^[.#]|~$/.test(name)

const listFiles = async folder =>
  (await readdir(folder, { withFileTypes: true }))
    .filter(entry => entry.isFile() && isSourceName(entry.name))
    .map(entry => join(folder, entry.name))

const PUBLIC_PATH = '/static'

/** Scripts whose asset name differs from their file's. Open tabs request them by these names. */
const ASSET_NAMES = {
  print: 'paper',
  'legacy-outbox': 'earlier',
  'service-worker': 'worker'
}

function getAssetName(file) {
  const name = basename(file, '.ts')
  return ASSET_NAMES[name] ?? name
}

const getScriptUrl = (name, hashedNames, language) =>
  `${PUBLIC_PATH}/${hashedNames[`${name}.${language}.js`] ?? hashedNames[`${name}.js`]}`

/**
 * app.ts is the only script that imports another script dynamically. Shared code is duplicated in both, because a shared chunk
 * would be a third request to wait for.
 */
const hashedImportsPlugin = (hashedNames, language) => ({
  name: 'hashed-dynamic-imports',
  setup(build) {
    build.onResolve({ filter: /./ }, ({ kind, path }) => {
      // Any other module is bundled, even if it is imported dynamically.
      if (kind !== 'dynamic-import' || !hashedNames[`${getAssetName(path)}.js`]) return undefined
      return { path: getScriptUrl(getAssetName(path), hashedNames, language), external: true }
    })
  }
})

/** Gives a script only the further words of `vocabulary`, or none. */
const furtherWordsPlugin = vocabulary => ({
  name: 'further-words',
  setup(build) {
    build.onLoad({ filter: /further-languages\.ts$/ }, () => ({
      contents: vocabulary
        ? `import * as words from './${vocabulary}.ts'; export const FURTHER_WORDS = { ${vocabulary}: words }`
        : 'export const FURTHER_WORDS = {}'
    }))
  }
})

/** Returns `SCRIPT_BUILDS`, for the translations as they are now. */
async function listScriptBuilds(root) {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: ['src/i18n/script-texts.ts'],
    bundle: true,
    format: 'esm',
    platform: 'node',
    // That module finds locales/ from its own place.
    define: { 'import.meta.url': JSON.stringify(pathToFileURL(join(root, 'src/shared/release.ts'))) },
    // Node would otherwise reuse the module of an earlier build in this process.
    footer: { js: `// ${randomUUID()}` },
    write: false
  })
  const { SCRIPT_BUILDS } = await import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`).catch(
    error => {
      // The error's stack contains the whole module.
      throw new Error(error.message)
    }
  )
  return SCRIPT_BUILDS
}

/**
 * Packages that are not bundled: three that load native code from their own folder, two optional dependencies of other
 * packages, and one that servers load lazily.
 */
export const EXTERNAL_PACKAGES = ['argon2', '@photostructure/sqlite', 'sharp', 'pg-native', 'chokidar', 'openid-client']

/**
 * Entry points, whose file names stay the same across builds: the CLI, its file worker process, and the modules that
 * they load lazily, possibly after a rebuild. Tests and the lab import the others.
 */
const ENTRY_POINTS = [
  'cli',
  'files/worker',
  'files/picture',
  'formats/parsers/workbooks/workbook',
  'formats/parsers/worker/import-worker',
  'push/web-push',
  'recipe-links/recipe-worker',
  'server',
  'open-store',
  'config/config',
  'store/events'
]

/**
 * Bundles the server code in src/ and its dependencies into `toDir`, and copies the translations there. Resolving and
 * reading a thousand separate files would make start-up 50% slower. A development build has source maps, and leaves out
 * the dependencies to rebuild sooner.
 */
export async function bundleServerCode(root, toDir, { isDevelopment = false } = {}) {
  await cp(join(root, 'locales'), join(toDir, 'locales'), {
    recursive: true,
    filter: file => isSourceName(basename(file))
  })
  await build({
    absWorkingDir: root,
    entryPoints: ENTRY_POINTS.map(name => `src/${name}.ts`),
    outdir: toDir,
    entryNames: '[name]',
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    // Node 20 has `\p{…}`, but esbuild would turn each such literal into a `new RegExp` that runs on every call.
    supported: { 'regexp-unicode-property-escapes': true },
    external: EXTERNAL_PACKAGES,
    sourcemap: isDevelopment,
    packages: isDevelopment ? 'external' : 'bundle',
    // CommonJS packages call `require`, which ES modules do not have. esbuild does not see the banner's names, so the
    // alias avoids a clash with packages that import `createRequire` themselves, as fflate does.
    banner: {
      js: "import { createRequire as createBundleRequire } from 'node:module'; const require = createBundleRequire(import.meta.url);"
    },
    logLevel: 'warning'
  })
}

/**
 * Empties `toDir` and builds the browser assets into it: one bundle per script in web/entries/, the service worker, and
 * each file in static/. Each gets a content hash in its name, and compressed copies. `manifest.json` maps plain names
 * to hashed names. A development build has source maps in its scripts, and no compressed copies.
 */
export async function bundleBrowserAssets(root, toDir, { isDevelopment = false } = {}) {
  await rm(toDir, { recursive: true, force: true })
  const sources = [...(await listFiles(join(root, 'web/entries'))), join(root, 'web/service-worker.ts')]
  const scripts = sources.map(file => ({ in: file, out: getAssetName(file) }))
  const staticFiles = await listFiles(join(root, 'static'))
  const hashedNames = {}
  const bundleEntries = async (entryPoints, { manifestName, ...options } = {}) => {
    const { metafile } = await build({
      absWorkingDir: root,
      entryPoints,
      ...options,
      outdir: toDir,
      entryNames: '[name].[hash]',
      assetNames: '[name].[hash]',
      // Use absolute URLs, because an asset that is inlined into a page cannot use relative ones.
      publicPath: PUBLIC_PATH,
      loader: { '.svg': 'copy', '.png': 'copy' },
      bundle: true,
      minify: true,
      format: 'esm',
      charset: 'utf8',
      target: BROWSER_TARGETS,
      // esbuild treats Safari 14.0 as lacking destructuring, because of an edge-case bug that does not affect this
      // code. It would keep the class fields of src/, but Safari before 16 misreads some of their initialisers.
      supported: { destructuring: true, 'class-field': false },
      metafile: true,
      logLevel: 'warning'
    })
    for (const output of Object.keys(metafile.outputs)) {
      const name = basename(output)
      hashedNames[manifestName ?? name.replace(/\.[0-9A-Z]{8}(?=\.\w+$)/, '')] = name
    }
  }
  await bundleEntries(staticFiles.filter(file => extname(file) !== '.webmanifest'))
  const builds = await listScriptBuilds(root)
  const otherScripts = scripts.filter(({ out }) => !builds.some(({ script }) => script === out))
  const sourcemap = isDevelopment && 'inline'
  await bundleEntries(otherScripts, {
    sourcemap,
    plugins: [furtherWordsPlugin()],
    define: { ICON_URL: JSON.stringify(`${PUBLIC_PATH}/${hashedNames['icon.png']}`) }
  })
  for (const { script, language, inputLanguage, vocabulary, texts } of builds) {
    // Only the URLs of `app` name a language. A server of another release finds a stand-in by that plain name.
    const out = script === 'app' ? `${script}.${language}` : script
    await bundleEntries([{ ...scripts.find(entry => entry.out === script), out }], {
      manifestName: inputLanguage ? `${script}.${inputLanguage}.js` : `${script}.js`,
      sourcemap,
      plugins: [hashedImportsPlugin(hashedNames, inputLanguage), furtherWordsPlugin(vocabulary)],
      define: {
        BUNDLED_TEXTS: JSON.stringify(texts),
        HINTS_URL: JSON.stringify(getScriptUrl('hints', hashedNames, inputLanguage))
      }
    })
  }
  for (const file of staticFiles.filter(other => extname(other) === '.webmanifest'))
    await addWebManifest(file, hashedNames, toDir)
  if (!isDevelopment) await Promise.all(Object.values(hashedNames).map(name => compress(join(toDir, name))))
  await writeFile(join(toDir, 'manifest.json'), JSON.stringify(hashedNames))
}

/** Writes the web app manifest with the hashed names of its icons, because esbuild does not process this file type. */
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
