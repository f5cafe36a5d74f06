// @ts-check

import { relative, resolve } from 'node:path'
import { stripVTControlCharacters } from 'node:util'

const MAX_REASON_LENGTH = 300
/** The failure types that only repeat a failure that is reported for a subtest or for a hook. */
const FOLLOW_UP_FAILURES = ['subtestsFailed', 'cancelledByParent']

/**
 * A reporter for Node's test runner that writes one line for each failed test: location, full title and reason.
 * @param {AsyncIterable<import('node:test/reporters').TestEvent>} events
 * @returns {AsyncGenerator<string>}
 */
export default async function* reportFailures(events) {
  /** @type {string[]} The titles of the current test and of its suites, by nesting level. */
  const titles = []
  /** @type {Map<string, string>} */
  const stderrByFile = new Map()
  for await (const { type, data } of events) {
    if (type === 'test:start') titles.splice(data.nesting, titles.length, data.name)
    if (type === 'test:stderr') {
      const file = resolve(data.file)
      stderrByFile.set(file, `${stderrByFile.get(file) ?? ''}${data.message}\n`)
    }
    if (type !== 'test:fail' || data.todo) continue
    /** @type {Error & { failureType?: string }} */
    const error = data.details.error
    if (FOLLOW_UP_FAILURES.includes(error.failureType ?? '')) continue
    const { file = data.name, line } = data
    const path = relative(process.cwd(), file)
    // A process that crashes is reported as a test with the name of its file, and the cause is only on its standard error.
    if (resolve(data.name) === file) {
      yield `${path}: ${toLine(findCrashMessage(stderrByFile.get(file)) ?? error.message)}\n`
    } else {
      const reason = error.cause instanceof Error ? error.cause.message : error.message
      yield `${path}:${line} ${[...titles.slice(0, data.nesting), data.name].join(' > ')}: ${toLine(reason)}\n`
    }
  }
}

/** @type {(stderr: string | undefined) => string | undefined} */
const findCrashMessage = stderr => stderr?.match(/^(?:\w*Error\b|FATAL ERROR).*/gm)?.at(-1)

/** @type {(text: string) => string} */
const toLine = text => stripVTControlCharacters(text).replace(/\s+/g, ' ').trim().slice(0, MAX_REASON_LENGTH)
