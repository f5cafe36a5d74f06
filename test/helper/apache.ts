import { readFile } from 'node:fs/promises'

/** What Debian's has without being asked, as far as it is of any matter to a proxy. */
const DEFAULT_MODULES = ['mpm_event', 'authz_core', 'deflate', 'filter', 'reqtimeout']

/** A module of Debian's Apache, after those that it names as needed. */
async function withDependencies(module: string): Promise<string[]> {
  const text = await readFile(`/etc/apache2/mods-available/${module}.load`, 'utf8')
  const dependencies = /^# Depends: (.+)$/m.exec(text)?.[1]?.split(/\s+/) ?? []
  return [...(await Promise.all(dependencies.map(withDependencies))).flat(), module]
}

interface ApacheSite {
  /** For what it writes. */
  folder: string
  ports: number[]
  /** As `a2enmod` is told. */
  modules: string[]
  site: string
}

/**
 * The whole configuration of an Apache with one site, which compresses what the API answers, too. It keeps connections for longer
 * than its usual 5 s, in which a busy machine's client may not send the next request.
 */
export async function buildApacheConfig({ folder, ports, modules, site }: ApacheSite): Promise<string> {
  const allModules = new Set((await Promise.all([...DEFAULT_MODULES, ...modules].map(withDependencies))).flat())
  return `ServerRoot /etc/apache2
ServerName localhost
PidFile ${folder}/pid
ErrorLog ${folder}/log
KeepAliveTimeout 120
User www-data
Group www-data
Define APACHE_RUN_DIR ${folder}
Define APACHE_LOG_DIR ${folder}
${ports.map(port => `Listen 127.0.0.1:${port}`).join('\n')}
${[...allModules].map(name => `Include mods-available/${name}.load\nIncludeOptional mods-available/${name}.con[f]`).join('\n')}
AddOutputFilterByType DEFLATE application/json
${site}`
}

export const apacheArguments = (file: string) => ['-D', 'FOREGROUND', '-f', file]
