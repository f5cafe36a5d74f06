import assert from 'node:assert/strict'
import type { SimulatedPage } from './browser/page.ts'
import { createSimulatedRequest, SimulatedCookieJar, type SimulatedResponse } from './http.ts'
import type { SimulatedSite } from './site.ts'
import { formatSimulatedQuickEntry, SIMULATED_USER_NAMES, type SimulatedUserName } from './steps.ts'

const getCredentials = (user: SimulatedUserName) => ({
  email: `${user.toLowerCase()}@example.org`,
  password: 'a long password 2030'
})
const getAccountId = (user: SimulatedUserName): number => SIMULATED_USER_NAMES.indexOf(user) + 1

/** The ids of Ana's first list and of her second list. All users start with write access to both. */
export const SIMULATED_LIST_IDS = [1, 2] as const

/** Performs the users' actions on their desktop computers, which run no scripts and have no faults. */
export class SimulatedDesktopUsers {
  private readonly jars = new Map<SimulatedUserName, SimulatedCookieJar>(
    SIMULATED_USER_NAMES.map(user => [user, new SimulatedCookieJar()])
  )
  private readonly site: SimulatedSite

  constructor(site: SimulatedSite) {
    this.site = site
  }

  async createAccountsAndLists(): Promise<void> {
    for (const user of SIMULATED_USER_NAMES) await this.signUp(user)
    const lines = (...names: string[]) => names.map(name => formatSimulatedQuickEntry(name, 2)).join('\n')
    await this.post('Ana', '/carrinho/', { entry: lines('milk', 'bread', 'jam', 'salt') })
    await this.post('Ana', '/listas/', { name: 'Party' })
    await this.post('Ana', '/listas/2/', { entry: lines('eggs', 'tea') })
    for (const listId of SIMULATED_LIST_IDS) for (const user of ['Rui', 'Eva'] as const) await this.invite(listId, user)
    assert.equal(this.site.items().length, 6)
    assert.equal(this.site.query('select * from list_members').length, 4)
  }

  async signUp(user: SimulatedUserName): Promise<void> {
    await this.post(user, '/signup', { name: user, ...getCredentials(user) })
  }

  /** Signs in on a device, whose session is replaced. */
  async signIn(jar: SimulatedCookieJar, user: SimulatedUserName, userAgent: string): Promise<void> {
    jar.cookies.clear()
    const { status } = await this.send(jar, '/login', getCredentials(user), userAgent)
    assert.ok(status < 400, `signing in: ${status}`)
  }

  post(
    user: SimulatedUserName,
    path: string,
    fields: Record<string, string | number> = {}
  ): Promise<SimulatedResponse> {
    return this.send(this.jars.get(user) as SimulatedCookieJar, path, fields, 'computer')
  }

  async invite(listId: number, user: SimulatedUserName): Promise<void> {
    const { content } = await this.post(this.getOwner(listId), `/listas/${listId}/partilhar`, { role: 'writer' })
    const [link] = /\/convite\/[\w-]+/.exec(content) ?? []
    if (link) await this.post(user, link)
  }

  async setRole(listId: number, user: SimulatedUserName, role: string): Promise<void> {
    await this.post(this.getOwner(listId), `/listas/${listId}/partilhar/papel`, { id: getAccountId(user), role })
  }

  getOwner(listId: number): SimulatedUserName {
    return SIMULATED_USER_NAMES[
      Number(this.site.query('select owner_id from lists where id = ?', listId)[0]?.owner_id) - 1
    ] as SimulatedUserName
  }

  findRole(listId: number, user: SimulatedUserName): string | undefined {
    if (this.getOwner(listId) === user) return 'owner'
    const sql = 'select role from list_members where list_id = ? and account_id = ?'
    return this.site.query(sql, listId, getAccountId(user))[0]?.role as string | undefined
  }

  /**
   * Returns a list's id, name and writability for a user. Id 0 means the user's first list, which had no id when the
   * page was rendered.
   */
  describeList(listId: number, user: SimulatedUserName): { id: number; name: string; isWritable: boolean } {
    const [list] = this.site.query(
      'select * from lists where id = ? or (? = 0 and first_of = ?)',
      listId,
      listId,
      getAccountId(user)
    )
    if (!list) return { id: 0, name: '', isWritable: true }
    const id = Number(list.id)
    return { id, name: String(list.name), isWritable: this.findRole(id, user) !== 'reader' }
  }

  isListDeleted(listId: number): boolean {
    return this.site.query('select 1 from lists where id = ? and removed_at is not null', listId).length > 0
  }

  /** Returns the path at which the site links to a list for this user. */
  getListPath(listId: number, user: SimulatedUserName): string {
    const isFirst = this.site.query('select 1 from lists where id = ? and first_of = ?', listId, getAccountId(user))
    return isFirst.length > 0 ? '/carrinho/' : `/listas/${listId}/`
  }

  findUser({ document }: SimulatedPage): SimulatedUserName {
    return SIMULATED_USER_NAMES[Number(document.body.dataset.user) - 1] as SimulatedUserName
  }

  private async send(
    jar: SimulatedCookieJar,
    path: string,
    fields: object,
    userAgent: string
  ): Promise<SimulatedResponse> {
    const page = await this.site.handle(createSimulatedRequest('/servidor'), jar.header, userAgent)
    jar.store(page)
    const [, token = ''] = /name="csrf_token" value="([^"]+)"/.exec(page.content) ?? []
    const body = new URLSearchParams({ ...fields, csrf_token: token })
    const headers = new Headers({ accept: 'text/html' })
    const response = await this.site.handle(
      createSimulatedRequest(path, { method: 'POST', headers, body }),
      jar.header,
      userAgent
    )
    jar.store(response)
    return response
  }
}
