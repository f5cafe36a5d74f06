import autocannon from 'autocannon'

/** Requests a signed-in user's list page `amount` times, by default over 16 connections. Throws if a request fails. */
export async function requestListPages(
  { url, cookie }: { url: string; cookie: string },
  amount: number,
  options: Partial<autocannon.Options> = {}
): Promise<void> {
  const result = await autocannon({
    url: `${url}/carrinho/`,
    headers: { cookie },
    connections: 16,
    amount,
    sampleInt: 50,
    ...options
  })
  if (result['2xx'] !== amount) throw new Error('some page requests failed')
}
