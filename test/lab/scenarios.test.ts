import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { ScenarioContext } from '../../lab/runner/context.ts'
import { LabCluster, readEnvFile } from '../../lab/runner/lab.ts'
import { isLabHostName, LAST_IP_OCTET_BY_HOST } from '../../lab/runner/network.ts'
import { getLabCertTrustInstructions, getPublishedLabEndpoints } from '../../lab/runner/published-endpoints.ts'
import { LAB_SCENARIOS } from '../../lab/scenarios/index.ts'

const resolvePath = (relative: string) => fileURLToPath(new URL(`../../${relative}`, import.meta.url))

test('plain `docker compose up` starts scenario 04', () => {
  assert.equal(readFileSync(resolvePath('.env'), 'utf8'), readFileSync(resolvePath('lab/scenarios/04.env'), 'utf8'))
})

test("every scenario's env file has its number and names only known hosts", () => {
  for (const { number } of LAB_SCENARIOS) {
    const variables = readEnvFile(resolvePath(`lab/scenarios/${number}.env`))
    assert.equal(variables.SCENARIO, number)
    const hosts = variables.COMPOSE_PROFILES?.split(',') ?? []
    assert.deepEqual(
      hosts.filter(host => !isLabHostName(host) && host !== 'migrate' && host !== 'deploy'),
      []
    )
    assert.ok(hosts.includes('client') && hosts.includes(number === 'playbook' ? 'operator' : 'migrate'))
  }
})

test('docker-compose.yml gives each host the IP address that the runner expects', () => {
  const compose = readFileSync(resolvePath('docker-compose.yml'), 'utf8')
  for (const [host, octet] of Object.entries(LAST_IP_OCTET_BY_HOST)) {
    const service = compose.slice(compose.indexOf(`\n  ${host}:\n`))
    const address = /ipv4_address: "\$\{LAB_NET:-172\.30\.1\}\.(\d+)"/.exec(service)?.[1]
    assert.equal(Number(address), octet, host)
  }
})

test("the runner's published ports and HTTPS support match docker-compose.yml and the balancer configuration", () => {
  const compose = readFileSync(resolvePath('docker-compose.yml'), 'utf8')
  const defaults = getPublishedLabEndpoints({})
  for (const { variable, port, address } of defaults.ports) {
    const [, boundAddress, containerPort] =
      new RegExp(`- "(.*):\\$\\{${variable}:-${port}\\}:(\\d+)"`).exec(compose) ?? []
    assert.equal(boundAddress?.replace(/^\$\{LAB_ADDRESS:-(.*)\}$/, '$1'), address, variable)
    assert.equal(Number(containerPort), port)
  }
  const env = { LAB_ADDRESS: '192.168.1.20', LAB_HTTPS_PORT: '9443' }
  assert.match(
    getLabCertTrustInstructions('04', env).join(),
    /https:\/\/192\.168\.1\.20:9443.*http:\/\/192\.168\.1\.20:8080\/lab\.crt/
  )
  for (const { number } of LAB_SCENARIOS) {
    const { WEB_HAPROXY_CONFIG: file = 'web.cfg', COMPOSE_PROFILES = '' } = readEnvFile(
      resolvePath(`lab/scenarios/${number}.env`)
    )
    const servesHttps = readFileSync(resolvePath(`lab/config/haproxy/${file}`), 'utf8').includes('ssl crt')
    assert.equal(new LabCluster(number).hasHttps, servesHttps && COMPOSE_PROFILES.includes('haproxy01'), number)
  }
})

test('each image has exactly one service that builds it, and every scenario that uses the image includes that service', () => {
  const compose = readFileSync(resolvePath('docker-compose.yml'), 'utf8')
  const [kinds = '', services = ''] = compose.split('\nservices:\n')
  const imageByKind = new Map<string, string>()
  for (const [block, kind] of kinds.matchAll(/^x-[\w-]+: &([\w-]+)\n(?: .*\n)+/gm)) {
    const image = /^ {2}image: (\S+)$/m.exec(block)?.[1]
    if (image) imageByKind.set(kind as string, image)
  }
  const imageByHost = new Map<string, string>()
  const builders = new Map<string, string[]>()
  for (const [block, host] of (services.split('\nnetworks:\n')[0] as string).matchAll(/^ {2}(\w+):\n(?: {4}.*\n)+/gm)) {
    const kind = /<<: \*([\w-]+)$/m.exec(block)?.[1] as string
    const image = /^ {4}image: (\S+)$/m.exec(block)?.[1] ?? imageByKind.get(kind)
    assert.ok(image, `${host} has an image`)
    imageByHost.set(host as string, image)
    if (/^ {4}build:/m.test(block)) builders.set(image, [...(builders.get(image) ?? []), host as string])
  }
  assert.ok(Object.keys(LAST_IP_OCTET_BY_HOST).every(host => imageByHost.has(host)))
  assert.ok(!/^ {2}build:/m.test(kinds), 'shared service templates have no build section')
  for (const [image, hosts] of builders) assert.equal(hosts.length, 1, image)
  for (const { number } of LAB_SCENARIOS) {
    const variables = readEnvFile(resolvePath(`lab/scenarios/${number}.env`))
    const hosts = variables.COMPOSE_PROFILES?.split(',') ?? []
    for (const host of hosts) {
      const image = (imageByHost.get(host) as string).replace(
        /\$\{(\w+):-([^}]*)\}/g,
        (_, name, defaultValue) => variables[name] ?? defaultValue
      )
      const [builder] = builders.get(image) ?? []
      assert.ok(hosts.includes(builder as string), `${number}: ${builder} builds the image of ${host}, ${image}`)
    }
  }
})

test("the lab's databases are created with full Unicode encodings, regardless of the host's locale", () => {
  const postgres = readFileSync(resolvePath('lab/images/postgres/entrypoint.sh'), 'utf8')
  assert.match(postgres, /\binitdb .*--encoding UTF8\b/)
  const mariadb = readFileSync(resolvePath('lab/images/mariadb/entrypoint.sh'), 'utf8')
  assert.match(mariadb, /create database \S+ character set utf8mb4\b/)
})

for (const [number, master, backup] of [
  ['02', 'haproxy01', 'haproxy02'],
  ['03', 'haproxy01', 'haproxy02'],
  ['07', 'apache01', 'apache02']
] as const) {
  test(`scenario ${number} does not begin until ${master} has taken the virtual IP from ${backup}`, async t => {
    const lab = new LabCluster(number)
    const context = new ScenarioContext(lab, '', t.signal, {})
    const nextHolders = [[backup], [master, backup], [master]]
    let holders: string[] = [backup]
    t.mock.method(lab, 'findAddressHolders', async () => {
      holders = nextHolders.shift() ?? holders
      return holders
    })
    // The first command, request or workload ends the run.
    const begin = async () => {
      throw new Error(`began on ${holders}`)
    }
    t.mock.method(lab, 'exec', begin)
    t.mock.method(lab, 'get', begin)
    t.mock.method(context, 'startWorkload', begin)
    t.mock.method(context, 'explain', () => {})

    const scenario = LAB_SCENARIOS.find(scenario => scenario.number === number)
    assert.ok(scenario)
    await assert.rejects(scenario.run(context), { message: `began on ${master}` })
  })
}
