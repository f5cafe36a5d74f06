import { readdirSync, readFileSync } from 'node:fs'
import { extname } from 'node:path'
import { Negotiator } from '@fastify/accept-negotiator'
import type { FastifyInstance } from 'fastify'
import { resolveFromPackageRoot } from '../../shared/release.ts'
import { matchesIfNoneMatch } from './etags.ts'

/** The folder of the hashed static assets, which the build puts next to the compiled server code. */
const STATIC_FOLDER = resolveFromPackageRoot('dist/static')

const CONTENT_TYPES: Record<string, string> = {
  '.css': 'text/css; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml; charset=utf-8',
  '.webmanifest': 'application/manifest+json; charset=utf-8'
}
/** The file suffixes of the precompressed assets, best encoding first. */
const ENCODING_SUFFIXES = { br: '.br', gzip: '.gz' } as const
type Encoding = keyof typeof ENCODING_SUFFIXES

/** Maps each asset's plain name to its name with a content hash. */
export type AssetManifest = ReadonlyMap<string, string>

export const readAssetManifest = (): AssetManifest =>
  new Map(Object.entries(JSON.parse(readFileSync(`${STATIC_FOLDER}/manifest.json`, 'utf8')) as Record<string, string>))

export const readAssetText = (hashedName: string): string => readFileSync(`${STATIC_FOLDER}/${hashedName}`, 'utf8')

interface Asset {
  type: string
  content: Buffer
  encoded: ReadonlyMap<string, Buffer>
}

function readAsset(name: string, fileNames: ReadonlySet<string>): Asset {
  const type = CONTENT_TYPES[extname(name)]
  if (type === undefined) throw new Error(`no content type for ${name}`)
  const encodings = (Object.keys(ENCODING_SUFFIXES) as Encoding[]).filter(encoding =>
    fileNames.has(name + ENCODING_SUFFIXES[encoding])
  )
  const read = (file: string) => readFileSync(`${STATIC_FOLDER}/${file}`)
  return {
    type,
    content: read(name),
    encoded: new Map(encodings.map(encoding => [encoding, read(name + ENCODING_SUFFIXES[encoding])]))
  }
}

/**
 * Serves this release's assets under `/static/`, cacheable for a year. During a rolling deployment, a page from another
 * release may request its own asset here. It gets this release's version, marked `no-store`, rather than a 404.
 * The assets total a few hundred KB and are served from memory, because reads from a hanging disk would block other
 * file reads and password hashing.
 */
export async function registerStaticAssets(app: FastifyInstance, names: AssetManifest): Promise<void> {
  const fileNames = new Set(readdirSync(STATIC_FOLDER))
  const assetsByName = new Map([...names.values()].map(name => [name, readAsset(name, fileNames)]))
  const negotiator = new Negotiator({ supportedValues: Object.keys(ENCODING_SUFFIXES) })

  // The service worker needs a stable URL at the root, so that its scope covers every page.
  app.get('/worker.js', (_request, reply) =>
    reply
      .header('cache-control', 'no-cache')
      .type(CONTENT_TYPES['.js'] as string)
      .send(assetsByName.get(names.get('worker.js') as string)?.content)
  )

  app.get<{ Params: { '*': string } }>('/static/*', (request, reply) => {
    const { '*': requested } = request.params
    const unhashed = requested.replace(/\.\w{8}(?=\.[a-z]+$)/, '')
    const name = assetsByName.has(requested) || unhashed === requested ? requested : names.get(unhashed)
    const asset = name === undefined ? undefined : assetsByName.get(name)
    if (name === undefined || asset === undefined) return reply.callNotFound()
    const encoding = negotiator.negotiate(request.headers['accept-encoding'] ?? '')
    const content = encoding === null ? undefined : asset.encoded.get(encoding)
    // Join with a dot: `matchesIfNoneMatch` would strip a suffix after a dash as one that a proxy appended.
    const etag = `"${name}${content ? `.${encoding}` : ''}"`
    reply.headers({
      'cache-control': name === requested ? 'public, max-age=31536000, immutable' : 'no-store',
      etag,
      vary: 'accept-encoding'
    })
    if (matchesIfNoneMatch(request, etag)) return reply.status(304).send()
    if (content) reply.header('content-encoding', encoding)
    return reply.type(asset.type).send(content ?? asset.content)
  })
}
