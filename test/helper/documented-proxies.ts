import assert from 'node:assert/strict'
import { chmod, readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { buildApacheArguments, buildApacheConfig } from './apache.ts'
import { createSelfSignedCertificate } from './certificates.ts'
import { readInstallGuideFile } from './documented-files.ts'
import { reserveFreePort } from './ports.ts'
import { REPO_ROOT } from './processes.ts'
import { startProxyProcess } from './proxy-process.ts'
import { sendTestRequest } from './requests.ts'
import { createTempFolder, type TestCleanupScope } from './scope.ts'
import { eventually } from './timeouts.ts'

/** The local folder, ports and web servers that replace those in a file of deploy/, so that a test can run it. */
interface LocalSetup {
  folder: string
  http: number
  https: number
  server: { port: number }
  secondServer: { port: number }
}

async function readAdaptedConfig(
  name: string,
  { folder, http, https, server, secondServer }: LocalSetup
): Promise<string> {
  const text = await readInstallGuideFile(name)
  return text
    .replace(/(bind :|listen |\*:)(80|443)\b/g, (_, before: string, port: string) => {
      const address = before === '*:' ? before : `${before.replace(':', '')}127.0.0.1:`
      return `${address}${port === '80' ? http : https}`
    })
    .replace('192.168.1.180:5000', `127.0.0.1:${server.port}`)
    .replace('192.168.1.181:5000', `127.0.0.1:${secondServer.port}`)
    .replaceAll('shop.example', 'localhost')
    .replace(/\/etc\/\w+\/carrinho\.(pem|key)/g, `${folder}/carrinho.$1`)
    .replaceAll('/var/log/nginx', folder)
}

/**
 * For each proxy, builds the configuration that surrounds the documented file on Debian, and the command-line
 * arguments. Compression is on wherever possible, and what Debian logs goes to standard output or into the folder.
 */
const configBuilders = {
  async haproxy(setup: LocalSetup) {
    const text = await readAdaptedConfig('/etc/haproxy/haproxy.cfg', setup)
    const defaults = ['mode http', 'timeout connect 5s', 'timeout client 50s', 'timeout server 50s']
    const logging = ['global', 'log stdout format raw local0', 'defaults', 'log global', 'option httplog']
    return { text: [...logging, ...defaults, text].join('\n'), args: (file: string) => ['-db', '-f', file] }
  },
  async nginx(setup: LocalSetup) {
    const text = await readAdaptedConfig('/etc/nginx/conf.d/carrinho.conf', setup)
    const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
      kind => `${kind}_temp_path ${setup.folder}/${kind};`
    )
    return {
      text: `daemon off; pid ${setup.folder}/pid; error_log ${setup.folder}/error.log; events {}
http { access_log ${setup.folder}/access.log; gzip on; gzip_types *; ${paths.join(' ')}
${text}}`,
      args: (file: string) => ['-c', file, '-e', 'stderr']
    }
  },
  async apache(setup: LocalSetup) {
    const site = await readAdaptedConfig('/etc/apache2/sites-available/carrinho.conf', setup)
    const modules = /a2enmod ([\w ]+\w)/.exec(site)?.[1]?.split(' ') ?? []
    const text = await buildApacheConfig({ folder: setup.folder, ports: [setup.http, setup.https], modules, site })
    return { text, args: buildApacheArguments }
  },
  async caddy(setup: LocalSetup) {
    const text = await readAdaptedConfig('/etc/caddy/Caddyfile', setup)
    const options = [
      'admin off',
      // By default Caddy would request a certificate from a certificate authority.
      'auto_https disable_certs',
      'default_bind 127.0.0.1',
      `http_port ${setup.http}`,
      `https_port ${setup.https}`
    ]
    return {
      text: text
        .replace(/^\{$/m, ['{', ...options].join('\n'))
        .replace(
          /^localhost \{$/m,
          `$&\n  tls ${setup.folder}/carrinho.pem ${setup.folder}/carrinho.key\n  encode gzip`
        ),
      args: (file: string) => ['run', '--adapter', 'caddyfile', '--config', file]
    }
  },
  async traefik(setup: LocalSetup) {
    const text = await readAdaptedConfig('/etc/traefik/dynamic/carrinho.yml', setup)
    return {
      text,
      args: (file: string) => [
        `--entryPoints.web.address=127.0.0.1:${setup.http}`,
        `--entryPoints.websecure.address=127.0.0.1:${setup.https}`,
        `--providers.file.filename=${file}`,
        '--global.checkNewVersion=false'
      ]
    }
  }
}

type InstallGuideProxyName = keyof typeof configBuilders
export const INSTALL_GUIDE_PROXY_NAMES = Object.keys(configBuilders) as InstallGuideProxyName[]

/** Returns a proxy's output, followed by the log files in its folder. */
export async function readProxyLogs(folder: string, output: string[]): Promise<string> {
  const names = (await readdir(folder)).filter(name => name.endsWith('log'))
  return [...output, ...(await Promise.all(names.map(name => readFile(join(folder, name), 'utf8'))))].join('')
}

/** Starts a proxy configured as in docs/service.md. `url` is its HTTPS URL. */
export async function startInstallGuideProxy(
  t: TestCleanupScope,
  name: InstallGuideProxyName,
  server: LocalSetup['server'],
  secondServer = server
): Promise<{ url: string; plainUrl: string; readLogs(): Promise<string> }> {
  const program = process.env[`CARRINHO_TEST_${name.toUpperCase()}`]
  assert.ok(program, `no ${name} to test with`)
  const folder = await createTempFolder(t)
  // Some proxies run their workers as another user.
  await chmod(folder, 0o755)
  const setup = { folder, http: await reserveFreePort(), https: await reserveFreePort(), server, secondServer }
  const { certificate, pem } = await createSelfSignedCertificate(folder)
  // HAProxy needs the certificate and key in one file; the other proxies read only the certificate from it.
  await writeFile(certificate, pem)
  const { text, args } = await configBuilders[name](setup)
  // Traefik takes the format from the extension.
  const file = join(folder, name === 'traefik' ? 'config.yml' : 'config')
  await writeFile(file, text)
  const env = { PATH: process.env.PATH, HOME: folder }
  const { logs } = await startProxyProcess(t, [program, ...args(file)], [setup.http, setup.https], env)
  const url = `https://localhost:${setup.https}`
  // Traefik listens before it has loaded its routes.
  await eventually(async () => assert.equal((await sendTestRequest(`${url}/health/live`)).status, 200))
  return { url, plainUrl: `http://localhost:${setup.http}`, readLogs: () => readProxyLogs(folder, logs) }
}

/** Starts Caddy with deploy/Caddyfile, over plain HTTP. */
export async function startComposeCaddy(t: TestCleanupScope, server: { port: number }) {
  const folder = await createTempFolder(t)
  const file = join(folder, 'Caddyfile')
  const text = await readFile(join(REPO_ROOT, 'deploy/Caddyfile'), 'utf8')
  await writeFile(
    file,
    text.replace(/^\{$/m, '{\nadmin off\ndefault_bind 127.0.0.1').replace('carrinho:5000', `127.0.0.1:${server.port}`)
  )
  const port = await reserveFreePort()
  const url = `http://127.0.0.1:${port}`
  const program = process.env.CARRINHO_TEST_CADDY as string
  const { logs } = await startProxyProcess(t, [program, 'run', '--config', file], [port], { HOME: folder, DOMAIN: url })
  return { url, readLogs: () => readProxyLogs(folder, logs) }
}
