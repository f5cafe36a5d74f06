import assert from 'node:assert/strict'
import { runCliInChildProcess } from '../helper.ts'

/** For each command, such as `token add`: its arguments and flags, with `<>` or `[]` in place of each value's name. */
export type CommandSyntax = Record<string, { arguments: string[]; flags: string[] }>

/** Reads the syntax of a command and its subcommands from their `--help`. */
export async function readCommandSyntax(cliPath?: string, command: string[] = []): Promise<CommandSyntax> {
  const { code, stdout, stderr } = await runCliInChildProcess([...command, '--help'], {}, '', cliPath)
  assert.equal(code, 0, stderr)
  const help = stdout.replace(/ \[(options|command)\]/g, '').replace(/([<[])[\w.-]+([>\]])/g, '$1$2')
  const syntax: CommandSyntax = {
    [['carrinho', ...command].join(' ')]: {
      arguments: help.split('\n', 1)[0]?.match(/<>|\[\]/g) ?? [],
      flags: help.match(/(?<=^ {2}(-\w, )?)--[\w-]+( <>| \[\])?/gm) ?? []
    }
  }
  for (const name of help.split('\nCommands:\n')[1]?.match(/(?<=^ {2})[\w-]+/gm) ?? []) {
    if (name !== 'help') Object.assign(syntax, await readCommandSyntax(cliPath, [...command, name]))
  }
  return syntax
}
