import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { eventually } from '../helper.ts'
import { withCorrectedResponse, withCorrectedResults } from './corrected-results.ts'
import { readCompressedJson } from './dump-files.ts'
import { assertMatchesRecording, type ResponseSummary, readStoredData, summarizeResponse } from './recorded-values.ts'
import {
  getRecordingPath,
  type RecordedExchange,
  sendRecordedRequest,
  startServerOnRecordedDump
} from './recording-files.ts'
import { listRecordedReleasesSince, RECORDED_RELEASES } from './releases.ts'

/** Runs `check` for each exchange in order, and names the first that fails. The later ones depend on it. */
async function forEachExchange(version: string, kind: string, check: (exchange: RecordedExchange) => Promise<void>) {
  const exchanges = await readCompressedJson<RecordedExchange[]>(getRecordingPath(version, `${kind}.json.gz`))
  assert.notEqual(exchanges.length, 0)
  for (const [index, exchange] of exchanges.entries()) {
    const { method, path, body } = exchange.request
    await check(exchange).catch((error: Error) =>
      assert.fail(`request ${index}: ${method} ${path} ${JSON.stringify(body.slice(0, 400))}\n${error.message}`)
    )
  }
}

/** The content of a response to a foreign file depends on how the file is read. */
const getPromisedPart = ({ stored }: RecordedExchange, response: ResponseSummary) =>
  stored ? response : { ...response, json: undefined }

/**
 * A known incompatibility. Release 1.0 gave links and API tokens a random secret, and replaced it on a retry.
 * Later releases derive the secret from the key and never replace it, so they reject such a retry as a reused key.
 */
const hasRandomSecret = (version: string, { request }: RecordedExchange) =>
  version === '1.0' && /\/(partilhar|tokens|invitations|guest-links)$/.test(request.path)

async function assertExchangesRepeat(t: TestContext, version: string, kind: string) {
  const { database, server } = await startServerOnRecordedDump(t, version, 'before')
  await forEachExchange(version, kind, async exchange => {
    const { request, response, stored, retry } = exchange
    const first = summarizeResponse(await sendRecordedRequest(server, request))
    const expected = withCorrectedResponse(version, response, !request.body.includes('calendar-multiget'))
    assertMatchesRecording(first, getPromisedPart(exchange, expected))
    assert.equal(first.replayed, undefined)
    // A shop's order is learned after the response.
    if (stored)
      await eventually(async () =>
        assertMatchesRecording(await readStoredData(database), withCorrectedResults(version, stored))
      )
    if (!retry) return
    const data = await readStoredData(database)
    const second = summarizeResponse(await sendRecordedRequest(server, request))
    if (retry.status < 400) assert.equal(second.status, retry.status)
    if (retry.replayed) assert.equal(second.replayed, 'true')
    assert.deepEqual(await readStoredData(database), data)
  })
}

for (const { version } of RECORDED_RELEASES) {
  for (const [kind, subject] of [
    ['forms', 'form submissions'],
    ['api', 'API requests']
  ] as const) {
    describe(`the ${subject} of release ${version}`, () => {
      test('get the recorded responses, store the recorded data, and are applied once', t =>
        assertExchangesRepeat(t, version, kind))

      test('are replays if that release has already applied them', async t => {
        const { database, server } = await startServerOnRecordedDump(t, version, kind)
        const data = await readStoredData(database)
        await forEachExchange(version, kind, async exchange => {
          if (!exchange.retry) return
          const response = summarizeResponse(await sendRecordedRequest(server, exchange.request))
          if (hasRandomSecret(version, exchange)) assert.equal(response.status, kind === 'api' ? 422 : 409)
          else assertMatchesRecording(response, getPromisedPart(exchange, exchange.retry))
          assert.deepEqual(await readStoredData(database), data)
        })
      })
    })
  }
}

for (const { version } of listRecordedReleasesSince('1.3')) {
  test(`the CalDAV requests of release ${version} get the recorded responses, and store the recorded data`, t =>
    assertExchangesRepeat(t, version, 'caldav'))
}
