import assert from 'node:assert/strict'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { REPO_ROOT } from './processes.ts'

/**
 * Reads the file in deploy/ that docs/service.md tells operators to copy to the path `name`. Its first line names
 * that path.
 */
export async function readInstallGuideFile(name: string): Promise<string> {
  const entries = await readdir(join(REPO_ROOT, 'deploy'), { recursive: true, withFileTypes: true })
  const files = entries.filter(entry => entry.isFile()).map(entry => join(entry.parentPath, entry.name))
  const texts = await Promise.all(files.map(file => readFile(file, 'utf8')))
  return texts.find(text => text.startsWith(`# ${name}`)) ?? assert.fail(`deploy/ has no ${name}`)
}
