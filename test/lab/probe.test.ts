import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { test } from 'node:test'
import type { RequestRecord } from '../../lab/workload/history.ts'
import { AvailabilityProbe } from '../../lab/workload/probe.ts'

const renderForm = (action: string) =>
  `<form method="post" action="${action}"><input name="name"><input name="email"><input name="password"><button>Send</button></form>`

test('AvailabilityProbe logs in if its sign-up fails after creating the account', async t => {
  let hasAccount = false
  const server = createServer(({ method, url = '', headers }, response) => {
    if (url === '/carrinho/') response.writeHead(headers.cookie === 'session=1' ? 200 : 401).end()
    else if (method === 'GET') response.end(renderForm(url))
    else if (url === '/login') response.writeHead(303, { location: '/carrinho/', 'set-cookie': 'session=1' }).end()
    else {
      response.writeHead(hasAccount ? 400 : 500).end()
      hasAccount = true
    }
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => server.close())
  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const options = { site, run: 'r', prefix: 'c', customers: 0, perList: 1, probeEveryMs: 20, thinkMs: 0 }
  const controller = new AbortController()
  const records: RequestRecord[] = []
  const probe = new AvailabilityProbe(options, record => {
    records.push(record)
    controller.abort()
  })

  await probe.signUp()
  await probe.run(controller.signal)

  assert.deepEqual([records[0]?.what, records[0]?.status], ['probe', 200])
})
