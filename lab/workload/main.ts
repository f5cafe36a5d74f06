// The workload process, which runs the customers and the probe inside the lab's network. It prints one JSON line per
// request, prints {"ready":true} when every customer has signed in, and stops when standard input closes.

import { setTimeout as sleep } from 'node:timers/promises'
import { SimulatedCustomer } from './customer.ts'
import type { LiveUpdateRecord, RequestRecord, ShopperWorkloadOptions } from './history.ts'
import { AvailabilityProbe } from './probe.ts'

const options = JSON.parse(process.argv[2] ?? '{}') as ShopperWorkloadOptions
const controller = new AbortController()
const writeRecord = (record: RequestRecord | LiveUpdateRecord) => {
  process.stdout.write(`${JSON.stringify(record)}\n`)
}

process.stdin.resume()
process.stdin.on('end', () => controller.abort())
process.stdin.on('error', () => controller.abort())

const households = Array.from({ length: options.customers / options.perList }, (_, index) =>
  SimulatedCustomer.createHousehold(index, options, writeRecord)
)
// Sign up sequentially, because hashing a password takes the servers tens of milliseconds.
for (const [owner, ...others] of households) {
  await owner?.signUp()
  const link = others.length > 0 ? await owner?.invite() : undefined
  for (const other of others) await other.join(link as string)
}
if (options.perList > 1) for (const customer of households.flat()) void customer.listen(writeRecord, controller.signal)
const probe = new AvailabilityProbe(options, writeRecord)
await probe.signUp()
process.stdout.write('{"ready":true}\n')

await Promise.all([
  probe.run(controller.signal),
  ...households.flat().map(customer => customer.shop(controller.signal))
])
await sleep(options.finalReadDelayMs ?? 0)
for (const customer of households.flat()) await customer.readFinalList()
for (const customer of households.flat()) customer.close()
