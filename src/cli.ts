#!/usr/bin/env node
import { constants } from 'node:os'
import { Command, InvalidArgumentError } from 'commander'
import type { DumpCommandOptions } from './commands/dump.ts'
import { readPassword } from './commands/prompts.ts'
import { readConfig, readLocalServerUrl } from './config/config.ts'
import { CliError, ConfigError } from './shared/errors.ts'
import { setHeapFlags } from './shared/heap-flags.ts'
import { RELEASE_VERSION } from './shared/release.ts'

// Each command imports only what it needs, because containers run `healthcheck` every few seconds.
const loadCommands = () => import('./commands/admin.ts')

// A closed pipe (`| head`) or a full disk must not interrupt a command, least of all a migration. Without these listeners Node would
// exit with a stack trace. Lost output is reported, unless the reader closed the pipe.
let isOutputLost = false
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE' || isOutputLost) return
  isOutputLost = true
  process.exitCode = 1
  process.stderr.write(`standard output cannot be written: ${error.message}\n`)
})
process.stderr.on('error', () => {})

/** By default, a signal skips the 'exit' listeners that delete a partial file, and a container's first process ignores it. */
function exitOnSignals(): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.once(signal, () => process.exit(128 + constants.signals[signal]))
  }
}

/** Other programs take `-` for standard input or output. */
function parseFileName(value: string): string {
  if (value === '-') throw new InvalidArgumentError('Expects the name of a file, and cannot use a pipe.')
  return value
}

function parseArchiveCount(value: string): number {
  if (!/^[1-9]\d{0,5}$/.test(value)) throw new InvalidArgumentError('Expects a whole number from 1 to 999999.')
  return Number(value)
}

const program = new Command('carrinho')
  .description('A shopping list that stays correct while the cluster under it falls apart')
  .version(RELEASE_VERSION, '--version', 'print the version')
  .showHelpAfterError()
  // Wrong usage exits with 2. Commander's default is 1, which here means that the command failed.
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))

program
  .command('serve')
  .description('start the web server')
  .addHelpText(
    'after',
    `
Main environment variables:
  PORT            port to listen on (default: 5000)
  HOST            address to listen on (default: 0.0.0.0, all IPv4 interfaces)
  PUBLIC_URL      the site's URL in links, such as https://shop.example
  TRUST_PROXY     IP addresses of the reverse proxies, or loopback
  SIGNUP          open, or closed to admit only invited people (default: open)
  DATA_DIR        folder of the embedded database (default: ./data)
  DB_HOST         database server, as mysql://… or postgres://… (default: none)
  SESSION_SECRET  required with DB_HOST, and the same on every web server
  FILES_DIR       folder of the pictures (default: in DATA_DIR; none with DB_HOST)
  LOG_LEVEL       error, warn, info or debug (default: info)

"Configuration" in the manual lists them all.`
  )
  .action(async () => {
    setHeapFlags()
    const config = readConfig()
    const { runWebServer } = await import('./server.ts')
    await runWebServer(config)
  })

program
  .command('migrate')
  .description('migrate the database schema, adopting the tables of the lab guide if present')
  .option('--after-restore', 'also skip the ids and versions that were issued after the restored backup')
  .action(async (options: { afterRestore?: boolean }) =>
    (await import('./commands/migrate.ts')).handleMigrateCommand(options)
  )

program
  .command('dump')
  .argument('<file>', 'the new ZIP file', parseFileName)
  .description('write the whole site, with its pictures, to a new ZIP file; safe while it is in use')
  .option('--without-pictures', "leave out the pictures' files")
  .option(
    '--keep <n>',
    "then delete all but the newest n of this site's archives that --keep wrote in that folder",
    parseArchiveCount
  )
  .action(async (file: string, options: DumpCommandOptions) => {
    exitOnSignals()
    await (await import('./commands/dump.ts')).handleDumpCommand(file, options)
  })

program
  .command('restore')
  .argument('<file>', 'the ZIP file', parseFileName)
  .description('load a file of dump into the configured database, which may be of any engine and must have no accounts')
  .option('--without-pictures', "leave out the pictures' files")
  .action(async (file: string, options: { withoutPictures?: boolean }) => {
    exitOnSignals()
    await (await import('./commands/restore.ts')).handleRestoreCommand(file, options)
  })

program
  .command('backup')
  .argument('<file>', 'the new file', parseFileName)
  .description('copy the embedded database, without pictures, to a new file; safe while it is in use')
  .action(async (file: string) => (await import('./commands/backup.ts')).handleBackupCommand(file))

const user = program.command('user').description('manage accounts')

user
  .command('add <email>')
  .description('create an account; prompts for the password')
  .requiredOption('--name <name>', "the account's name")
  .option('--password-stdin', 'read the password from standard input')
  .action(async (email: string, options: { name: string; passwordStdin?: boolean }) =>
    (await loadCommands()).handleCreateUserCommand(email, options.name, await readPassword(options.passwordStdin))
  )

user
  .command('passwd <email>')
  .description("set an account's password, end its sessions and revoke its API tokens")
  .option('--keep-tokens', 'keep its API tokens valid, so that task apps stay connected')
  .option('--password-stdin', 'read the password from standard input')
  .action(async (email: string, options: { passwordStdin?: boolean; keepTokens?: boolean }) =>
    (await loadCommands()).handleSetPasswordCommand(email, await readPassword(options.passwordStdin), options)
  )

user
  .command('reset-link <email>')
  .description('print a single-use password reset link, valid for an hour')
  .action(async (email: string) => (await loadCommands()).printPasswordResetLink(email))

user
  .command('list')
  .description('print the id, e-mail address, last session and name of every account; tab-separated in a pipe')
  .action(async () => (await loadCommands()).printAccounts())

user
  .command('delete <email>')
  .description('delete an account and its data; each shared list passes to a member')
  .option('--yes', 'do not prompt for confirmation')
  .action(async (email: string, options: { yes?: boolean }) =>
    (await loadCommands()).handleDeleteUserCommand(email, options)
  )

const token = program.command('token').description('manage personal API tokens')

token
  .command('add <email>')
  .description('create an API token and print it')
  .option('--scope <scope>', 'read, or write (includes read)', 'read')
  .option('--name <name>', 'token name', 'carrinho token add')
  .option('--days <days>', 'days until it expires (0: never)', '0')
  .action(async (email: string, options: { scope: string; name: string; days: string }) =>
    (await loadCommands()).handleCreateTokenCommand(email, options)
  )

token
  .command('revoke <email>')
  .description('revoke all tokens of an account')
  .action(async (email: string) => (await loadCommands()).handleRevokeTokensCommand(email))

const mail = program.command('mail').description('check the mail settings')

mail
  .command('test <address>')
  .description('send one message through SMTP_URL, or explain the failure')
  .action(async (address: string) => (await import('./commands/mail.ts')).handleMailTestCommand(address))

program
  .command('healthcheck')
  .description('check the local server and exit 0 or 1; for container health checks')
  .option('--ready', 'check readiness instead of liveness')
  .action(async (options: { ready?: boolean }) => {
    const { handleHealthcheckCommand } = await import('./commands/healthcheck.ts')
    await handleHealthcheckCommand(`${readLocalServerUrl()}/health/${options.ready ? 'ready' : 'live'}`)
  })

program
  .command('status')
  .description('show database and cluster status; exit 1 if the database is unusable')
  .option('--strict', 'also exit 1 if there is a warning, as about an unsafe setting or a silent web server')
  .action(async (options: { strict?: boolean }) => (await import('./commands/status.ts')).handleStatusCommand(options))

try {
  await program.parseAsync()
} catch (error) {
  if (error instanceof ConfigError) {
    for (const problem of error.problems) process.stderr.write(`${problem}\n`)
    process.exit(2)
  }
  if (error instanceof CliError) {
    if (error.message) process.stderr.write(`${error.message}\n`)
    process.exit(error.exitCode)
  }
  throw error
}
