import { networkInterfaces } from 'node:os'

/** Where this computer publishes the lab, as docker-compose.yml does. */
export function getPublishedEndpoints(env: NodeJS.ProcessEnv = process.env) {
  const { LAB_ADDRESS, LAB_PORT = '8080', LAB_HTTPS_PORT = '8443', LAB_STATS_PORT = '9999' } = env
  const hostname = LAB_ADDRESS ?? 'localhost'
  return {
    site: `http://${hostname}:${LAB_PORT}`,
    https: `https://${hostname}:${LAB_HTTPS_PORT}`,
    statistics: `http://localhost:${LAB_STATS_PORT}/stats`,
    /** What has to be free on this computer before the lab starts. */
    ports: [
      { variable: 'LAB_PORT', port: Number(LAB_PORT), address: LAB_ADDRESS ?? '127.0.0.1' },
      { variable: 'LAB_HTTPS_PORT', port: Number(LAB_HTTPS_PORT), address: LAB_ADDRESS ?? '127.0.0.1' },
      { variable: 'LAB_STATS_PORT', port: Number(LAB_STATS_PORT), address: '127.0.0.1' }
    ]
  }
}

/** This computer's addresses in the networks around it; those of containers are called otherwise. */
export const getLanAddresses = (): string[] =>
  Object.entries(networkInterfaces())
    .filter(([name]) => !/^(docker|br-|veth)/.test(name))
    .flatMap(([, addresses = []]) => addresses)
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map(({ address }) => address)

/** What a phone or a computer has to be told before it trusts the lab's HTTPS, a line each. */
export function getHttpsInstructions(scenario: string, env: NodeJS.ProcessEnv = process.env): string[] {
  const { site, https } = getPublishedEndpoints(env)
  return [
    `by HTTPS: ${https}, on devices that trust the lab's certificate authority: ${site}/lab.crt`,
    '  Android: open that; Settings > Security > Encryption & credentials > Install a certificate > CA certificate',
    '  iPhone: open that in Safari; Settings > Profile Downloaded > Install; General > About > Certificate Trust Settings',
    ...(env.LAB_ADDRESS
      ? []
      : [
          `  phones reach this computer after LAB_ADDRESS=${getLanAddresses()[0] ?? 'ITS_ADDRESS'} npm run lab -- up ${scenario}`
        ])
  ]
}
