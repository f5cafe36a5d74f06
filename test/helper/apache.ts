import { readFile } from 'node:fs/promises'

/** The modules that Debian enables by default and that matter to a reverse proxy. */
const DEFAULT_MODULES = ['mpm_event', 'authz_core', 'deflate', 'filter', 'reqtimeout']

/** Returns the dependencies that a Debian Apache module declares, followed by the module itself. */
async function withDependencies(module: string): Promise<string[]> {
  const text = await readFile(`/etc/apache2/mods-available/${module}.load`, 'utf8')
  const dependencies = /^# Depends: (.+)$/m.exec(text)?.[1]?.split(/\s+/) ?? []
  return [...(await Promise.all(dependencies.map(withDependencies))).flat(), module]
}

interface ApacheSite {
  /** The folder for Apache's PID and log files. */
  folder: string
  ports: number[]
  /** Module names, as passed to `a2enmod`. */
  modules: string[]
  site: string
}

/**
 * Builds a complete Apache configuration with one site, which logs as on Debian and also compresses JSON. The keep-alive timeout is
 * above the default of 5 s, because a client on a busy machine may take longer to send its next request.
 */
export async function buildApacheConfig({ folder, ports, modules, site }: ApacheSite): Promise<string> {
  const allModules = new Set((await Promise.all([...DEFAULT_MODULES, ...modules].map(withDependencies))).flat())
  return `ServerRoot /etc/apache2
ServerName localhost
PidFile ${folder}/pid
ErrorLog ${folder}/log
LogFormat "%h %l %u %t \\"%r\\" %>s %O" common
CustomLog ${folder}/other_vhosts_access.log "%v:%p %h %l %u %t \\"%r\\" %>s %O \\"%{Referer}i\\" \\"%{User-Agent}i\\""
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

export const buildApacheArguments = (file: string) => ['-D', 'FOREGROUND', '-f', file]
