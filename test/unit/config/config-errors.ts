import assert from 'node:assert/strict'
import { readConfig } from '../../../src/config/config.ts'
import { ConfigError } from '../../../src/shared/errors.ts'
import type { Env } from '../../helper.ts'

export const TEST_SECRET = 'a-secret-of-many-letters'

/** The lines that a server would end with in this environment; none where it would start. */
export function getConfigErrors(env: Env): string[] {
  try {
    readConfig(env)
  } catch (error) {
    assert.ok(error instanceof ConfigError, String(error))
    return error.problems
  }
  return []
}
