import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { appendFile, chmod, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { apacheArguments, apacheFile } from './apache.ts'
import { documentedFile } from './documented-files.ts'
import { freePort } from './ports.ts'
import { startProxy } from './proxy-process.ts'
import { type Scope, tempFolder } from './scope.ts'

const run = promisify(execFile)

/** Lets a file of docs/files be tried here: its ports, its host, its web servers and its certificate are this test's. */
interface Here {
  folder: string
  http: number
  https: number
  server: { port: number }
}

async function adapted(name: string, { folder, http, https, server }: Here): Promise<string> {
  const text = await documentedFile(name)
  return text
    .replace(/(bind :|listen |\*:)(80|443)\b/g, (_, before: string, port: string) => {
      const address = before === '*:' ? before : `${before.replace(':', '')}127.0.0.1:`
      return `${address}${port === '80' ? http : https}`
    })
    .replace(/192\.168\.1\.18[01]:5000/g, `127.0.0.1:${server.port}`)
    .replaceAll('shop.example', 'localhost')
    .replace(/\/etc\/\w+\/carrinho\.(pem|key)/g, `${folder}/carrinho.$1`)
}

/** What stands around the file on Debian, and the program's arguments. Each compresses what it may. */
const around = {
  async haproxy(here: Here) {
    const text = await adapted('/etc/haproxy/haproxy.cfg', here)
    const defaults = ['mode http', 'timeout connect 5s', 'timeout client 50s', 'timeout server 50s']
    return { text: ['defaults', ...defaults, text].join('\n'), args: (file: string) => ['-db', '-f', file] }
  },
  async nginx(here: Here) {
    const text = await adapted('/etc/nginx/conf.d/carrinho.conf', here)
    const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
      it => `${it}_temp_path ${here.folder}/${it};`
    )
    return {
      text: `daemon off; pid ${here.folder}/pid; events {}
http { access_log off; gzip on; gzip_types *; ${paths.join(' ')}
${text}}`,
      args: (file: string) => ['-c', file, '-e', 'stderr']
    }
  },
  async apache(here: Here) {
    const site = await adapted('/etc/apache2/sites-available/carrinho.conf', here)
    const modules = /a2enmod ([\w ]+\w)/.exec(site)?.[1]?.split(' ') ?? []
    const text = await apacheFile({ folder: here.folder, ports: [here.http, here.https], modules, site })
    return { text, args: apacheArguments }
  },
  async caddy(here: Here) {
    const text = await adapted('/etc/caddy/Caddyfile', here)
    return {
      // It would ask an authority for a certificate.
      text: `{
  admin off
  auto_https disable_certs
  default_bind 127.0.0.1
  http_port ${here.http}
  https_port ${here.https}
}
${text.replace(/^localhost \{$/m, `$&\n  tls ${here.folder}/carrinho.pem ${here.folder}/carrinho.key\n  encode gzip`)}`,
      args: (file: string) => ['run', '--adapter', 'caddyfile', '--config', file]
    }
  }
}

export type DocumentedProxy = keyof typeof around
export const documentedProxies = Object.keys(around) as DocumentedProxy[]

/** The proxy as docs/operating.md sets it up, before this web server, which is both of its; `url` is that of its TLS. */
export async function startDocumentedProxy(
  t: Scope,
  name: DocumentedProxy,
  server: Here['server']
): Promise<{ url: string; plainUrl: string; logs: string[] }> {
  const program = process.env[`CARRINHO_TEST_${name.toUpperCase()}`]
  assert.ok(program, `no ${name} to test with`)
  const folder = await tempFolder(t)
  // Some of them serve as another user.
  await chmod(folder, 0o755)
  const here = { folder, http: await freePort(), https: await freePort(), server }
  const [key, certificate] = [join(folder, 'carrinho.key'), join(folder, 'carrinho.pem')]
  await run('openssl', [
    ...['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '2', '-subj', '/CN=localhost'],
    ...['-addext', 'subjectAltName=DNS:localhost', '-keyout', key, '-out', certificate]
  ])
  // HAProxy wants both in one file; the others take the certificate out of it.
  await appendFile(certificate, await readFile(key))
  const { text, args } = await around[name](here)
  const file = join(folder, 'config')
  await writeFile(file, text)
  const env = { PATH: process.env.PATH, HOME: folder }
  const { logs } = await startProxy(t, [program, ...args(file)], [here.http, here.https], env)
  return { url: `https://localhost:${here.https}`, plainUrl: `http://localhost:${here.http}`, logs }
}
