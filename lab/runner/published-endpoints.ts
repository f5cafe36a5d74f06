import { networkInterfaces } from 'node:os'

/** Returns the URLs and ports at which docker-compose.yml publishes the lab on this computer. */
export function getPublishedLabEndpoints(env: NodeJS.ProcessEnv = process.env) {
  const { LAB_ADDRESS, LAB_PORT = '8080', LAB_HTTPS_PORT = '8443', LAB_STATS_PORT = '9999' } = env
  const hostname = LAB_ADDRESS ?? 'localhost'
  return {
    site: `http://${hostname}:${LAB_PORT}`,
    https: `https://${hostname}:${LAB_HTTPS_PORT}`,
    statistics: `http://localhost:${LAB_STATS_PORT}/stats`,
    /** The ports that must be free on this computer before the lab starts. */
    ports: [
      { variable: 'LAB_PORT', port: Number(LAB_PORT), address: LAB_ADDRESS ?? '127.0.0.1' },
      { variable: 'LAB_HTTPS_PORT', port: Number(LAB_HTTPS_PORT), address: LAB_ADDRESS ?? '127.0.0.1' },
      { variable: 'LAB_STATS_PORT', port: Number(LAB_STATS_PORT), address: '127.0.0.1' }
    ]
  }
}

/** Returns this computer's external IPv4 addresses, excluding Docker's interfaces. */
const getLanAddresses = (): string[] =>
  Object.entries(networkInterfaces())
    .filter(([name]) => !/^(docker|br-|veth)/.test(name))
    .flatMap(([, addresses = []]) => addresses)
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map(({ address }) => address)

/** Returns the lines that explain how to make a phone or computer trust the lab's HTTPS certificate. */
export function getLabCertTrustInstructions(scenario: string, env: NodeJS.ProcessEnv = process.env): string[] {
  const { site, https } = getPublishedLabEndpoints(env)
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
