import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { request as httpsRequest } from 'node:https'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { promisify } from 'node:util'
import { createLabCertificate, startHaproxyWithLabConfig } from '../helper/lab-balancer.ts'
import {
  createSignedInClient,
  createTempFolder,
  eventually,
  generateTestJpeg,
  sendTestRequest,
  setUpSuiteSite,
  signUpUserForPictureTest,
  skipWithoutHaproxy,
  submitPictureForm,
  TestClient
} from '../helper.ts'

const run = promisify(execFile)

test('the lab CA is created once by concurrent balancers, and cannot sign for a public domain', async t => {
  const folder = await createTempFolder(t)
  const [first, other, foreign] = ['one', 'other', 'foreign'].map(name => join(folder, name)) as [
    string,
    string,
    string
  ]
  await Promise.all([first, other].map(file => createLabCertificate(folder, file, 'DNS:localhost', 'IP:192.168.1.20')))
  await createLabCertificate(folder, foreign, 'DNS:bank.example')
  const verify = (file: string, ...extraArgs: string[]) =>
    run('openssl', ['verify', '-x509_strict', '-CAfile', join(folder, 'authority.crt'), ...extraArgs, file])
  for (const file of [first, other]) {
    await verify(file, '-purpose', 'sslserver', '-verify_ip', '192.168.1.20')
    assert.match(await readFile(file, 'utf8'), /BEGIN CERTIFICATE.*BEGIN PRIVATE KEY/s)
  }
  await assert.rejects(verify(foreign), /permitted subtree violation/)
})

describe('the lab’s own balancer', { skip: skipWithoutHaproxy() ?? false }, () => {
  const site = setUpSuiteSite('sqlite', { server: 'own-process' })

  test('has a certificate that is trusted only with the CA served at /lab.crt', async t => {
    const { site: plain, https } = await startHaproxyWithLabConfig(t, 'web.cfg', site.server.port)
    const authority = await sendTestRequest(`${plain}/lab.crt`)
    assert.equal(authority.headers['content-type'], 'application/x-x509-ca-cert')
    const getStatus = (ca?: string) =>
      new Promise((resolve, reject) => {
        httpsRequest(`${https}/health/live`, { ca, agent: false }, response => resolve(response.resume().statusCode))
          .once('error', reject)
          .end()
      })
    assert.equal(await getStatus(authority.text), 200)
    await assert.rejects(getStatus(), /certificate/)
  })

  test('gets __Host- cookies and HSTS over HTTPS, but not over plain HTTP', async t => {
    const { site: plain, https } = await startHaproxyWithLabConfig(t, 'web.cfg', site.server.port)
    const ana = await createSignedInClient(t, { url: https })
    assert.ok([...ana.cookies.keys()].every(name => name.startsWith('__Host-')))
    assert.ok((await ana.get('/conta')).headers['strict-transport-security'])
    const rui = await createSignedInClient(t, { url: plain })
    assert.ok([...rui.cookies.keys()].every(name => !name.startsWith('__Host-')))
    assert.equal((await rui.get('/conta')).headers['strict-transport-security'], undefined)
  })

  test('passes picture uploads and the event stream over HTTPS', async t => {
    const { https } = await startHaproxyWithLabConfig(t, 'web.cfg', site.server.port)
    const { client, id } = await signUpUserForPictureTest(t, { url: https })
    const small = await generateTestJpeg()
    const large = Buffer.concat([small, Buffer.alloc(20 * 1024 * 1024 - small.length)])
    assert.equal((await submitPictureForm(client, id, large)).status, 303)

    let received = ''
    const cookie = [...client.cookies].map(pair => pair.join('=')).join('; ')
    const stream = httpsRequest(
      `${https}/eventos`,
      { headers: { cookie }, agent: false, rejectUnauthorized: false },
      response =>
        response.setEncoding('utf8').on('data', text => {
          received += text
        })
    )
    stream.on('error', () => {}).end()
    t.after(() => stream.destroy())
    await eventually(() => assert.match(received, /^event: /m))
    const before = received.length
    const phone = new TestClient(t, { url: https })
    await phone.login(client.account)
    await phone.addItem({ tipo: 'Peras' })
    await eventually(() => assert.match(received.slice(before), /^event: list$/m))
  })
})
