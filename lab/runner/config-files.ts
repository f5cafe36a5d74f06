import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { LAB_DIR, REPO_ROOT_DIR } from './lab.ts'

/** Reads a file below lab/config with the files that it includes, as images/common/render does. Variables remain. */
export const readLabConfigFile = (name: string): string =>
  readFileSync(join(LAB_DIR, 'config', name), 'utf8').replace(/^#include (\S+)\n/gm, (_, path: string) =>
    readFileSync(join(REPO_ROOT_DIR, path), 'utf8')
  )
