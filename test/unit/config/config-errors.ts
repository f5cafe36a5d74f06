import assert from 'node:assert/strict'
import { readConfig } from '../../../src/config/config.ts'
import { ConfigError } from '../../../src/shared/errors.ts'
import type { TestEnvVariables } from '../../helper.ts'

export const CONFIG_TEST_SESSION_SECRET = 'a-secret-of-many-letters'

/** Returns the configuration errors that would stop a server from starting in this environment, or an empty array. */
export function getConfigErrors(env: TestEnvVariables): string[] {
  try {
    readConfig(env)
  } catch (error) {
    assert.ok(error instanceof ConfigError, String(error))
    return error.problems
  }
  return []
}
