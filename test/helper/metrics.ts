import assert from 'node:assert/strict'
import { sendTestRequest } from './requests.ts'

/**
 * Scrapes a server and returns the value of `carrinho_NAME`, or undefined if it has no sample.
 * @param label selects the sample that has this label, such as `reason="full"`
 */
export async function readTestMetric({ url }: { url: string }, name: string, label = ''): Promise<number | undefined> {
  const { status, text } = await sendTestRequest(`${url}/metrics`)
  assert.equal(status, 200)
  const sample = text.split('\n').find(line => line.startsWith(`carrinho_${name}{`) && line.includes(label))
  return sample === undefined ? undefined : Number(sample.split(' ').at(-1))
}
