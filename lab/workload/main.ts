// The workload: customers and a probe. Runs inside the lab's network, writes one JSON line per request to standard output,
// says {"ready":true} when every customer has signed in, and ends when its standard input does.

import { Customer } from './customer.ts'
import type { Heard, Line, WorkloadOptions } from './history.ts'
import { Probe } from './probe.ts'

const options = JSON.parse(process.argv[2] ?? '{}') as WorkloadOptions
const ending = new AbortController()
const write = (line: Line | Heard) => {
  process.stdout.write(`${JSON.stringify(line)}\n`)
}

process.stdin.resume()
process.stdin.on('end', () => ending.abort())
process.stdin.on('error', () => ending.abort())

const lists = Array.from({ length: options.customers / options.perList }, (_, index) =>
  Customer.open(index, options, write)
)
// Hashing a password takes the servers tens of milliseconds: one at a time.
for (const [first, ...others] of lists) {
  await first?.signUp()
  const link = others.length > 0 ? await first?.invite() : undefined
  for (const other of others) await other.join(link as string)
}
if (options.perList > 1) for (const customer of lists.flat()) void customer.listen(write, ending.signal)
const probe = new Probe(options, write)
await probe.signUp()
process.stdout.write('{"ready":true}\n')

await Promise.all([probe.look(ending.signal), ...lists.flat().map(customer => customer.shop(ending.signal))])
for (const customer of lists.flat()) await customer.readFinalList()
for (const customer of lists.flat()) customer.close()
