import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { buildTodo, readTodoProperty, withTodoProperties } from '../helper/caldav.ts'
import { createTempFolder, type TestCleanupScope, type TestList } from '../helper.ts'
import { getCredentials, runClient } from './clients.ts'

const buildConfig = (folder: string, { url, username, password }: ReturnType<typeof getCredentials>) => `
[general]
status_path = "${folder}/status"

[pair shopping]
a = "local"
b = "carrinho"
collections = ["from b"]
metadata = ["displayname"]
# After a PUT whose response was lost, both sides have a new to-do, and the server has reworded it.
conflict_resolution = "b wins"

[storage local]
type = "filesystem"
path = "${folder}/lists"
fileext = ".ics"

[storage carrinho]
type = "caldav"
url = "${url}"
username = "${username}"
password = "${password}"
`

/** Runs vdirsyncer's discovery, and returns the list's local copy, in which to-dos are identified by summary. */
export async function connectVdirsyncer(t: TestCleanupScope, list: TestList, url = list.user.url) {
  const root = await createTempFolder(t)
  const config = join(root, 'config')
  writeFileSync(config, buildConfig(root, { ...getCredentials(list), url }))
  const run = (command: string, input?: string) => runClient('vdirsyncer', ['--config', config, command], input)
  // Confirms a folder for the account's first list, and one for this list.
  await run('discover', 'y\ny\n')

  const folder = join(root, 'lists', list.id)
  const readTodos = () =>
    readdirSync(folder)
      .filter(name => name.endsWith('.ics'))
      .map(name => {
        const file = join(folder, name)
        const data = readFileSync(file, 'utf8')
        return { file, data, summary: readTodoProperty(data, 'SUMMARY') }
      })
  const getTodo = (summary: string) =>
    readTodos().find(todo => todo.summary === summary) ?? assert.fail(`no ${summary}`)
  return {
    run,
    readListName: () => readFileSync(join(folder, 'displayname'), 'utf8'),
    /** Returns the sorted summaries, with `✓` before those that are ticked. */
    readSummaries: () =>
      readTodos()
        .map(({ data, summary }) => (readTodoProperty(data, 'STATUS') === 'COMPLETED' ? `✓ ${summary}` : summary))
        .sort(),
    add: (summary: string, uid: string = randomUUID()) =>
      writeFileSync(join(folder, `${uid}.ics`), buildTodo(uid, `SUMMARY:${summary}`)),
    edit(summary: string, properties: Record<string, string>) {
      const { file, data } = getTodo(summary)
      // vdirsyncer notices a new inode, however coarse the file system's timestamps are.
      writeFileSync(`${file}.tmp`, withTodoProperties(data, properties))
      renameSync(`${file}.tmp`, file)
    },
    remove: (summary: string) => rmSync(getTodo(summary).file)
  }
}
