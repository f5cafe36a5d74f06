// Two people look at `4 milk`, and then each does one thing, without seeing what the other has done. The result is compared
// with a plain ledger, which has none of the application's code.

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { getHtmlFormByAction, scrapeHtmlForms } from '../../lab/workload/forms.ts'
import { TestClient } from './client.ts'
import { createSharedTestList, type TestList } from './lists.ts'
import { cookNew, ENGLISH, readMessage } from './recipes.ts'
import type { TestCleanupScope } from './scope.ts'
import { createShareTokenViaApi } from './sharing.ts'
import { ReplayedApp } from './task-apps.ts'
import { createTestHousehold, type TestHousehold } from './users.ts'

const SEEN = 4
const EDITS = { raise: 7, lower: 2 }
const ADDED = 3
const NEW_NAME = 'juice'

const PAGE_ACTIONS = ['plus', 'minus', 'raise', 'lower', 'note', 'rename', 'remove', 'add', 'clear'] as const
const ACTIONS = {
  page: ['tick', ...PAGE_ACTIONS, 'dish', 'undo'],
  outbox: ['tick', ...PAGE_ACTIONS, 'undo'],
  guest: ['tick', 'add'],
  app: ['tick', 'raise', 'lower', 'note', 'rename', 'remove']
} as const

type PairSite = Parameters<typeof createTestHousehold>[1]
type Channel = keyof typeof ACTIONS
/** `tick` unticks a row that is seen in the basket. `clear` ticks it first if need be. `undo` takes back a step from 5 to 4. */
type Action = (typeof ACTIONS)['page'][number]
type Step = { channel: Channel; action: Action }

export interface Pair {
  /** Whether both see the row in the basket. */
  isTicked: boolean
  steps: [Step, Step]
}

/** Returns every pair of actions, in both orders. */
export function listActionPairs(): Pair[] {
  const all = Object.entries(ACTIONS).flatMap(([channel, actions]) =>
    actions.map(action => ({ channel, action }) as Step)
  )
  return [false, true].flatMap(isTicked => {
    const steps = all.filter(({ action }) => !(isTicked && action === 'undo'))
    return steps.flatMap(first => steps.map((second): Pair => ({ isTicked, steps: [first, second] })))
  })
}

const describePair = ({ isTicked, steps }: Pair): string =>
  `${isTicked ? 'in the basket' : 'to buy'}: ${steps.map(({ channel, action }) => `${channel} ${action}`).join(', then ')}`

// The ledger

interface Ledger {
  bought: number
  toBuy: number
  /** What has happened to the row that both saw. */
  row: 'same' | 'changed' | 'renamed' | 'unticked' | 'deleted' | 'cleared'
  /** Set if the step leaves the amounts alone, and has to tell its user why. */
  asks?: boolean
}

function applyToOpenRow(ledger: Ledger, { channel, action }: Step): Partial<Ledger> {
  const { bought, toBuy, row } = ledger
  const wanted = Math.min(Math.max(SEEN - bought, 0), toBuy)
  const isApp = channel === 'app'
  if (action === 'add' || action === 'dish') return { toBuy: toBuy + ADDED, row: 'changed' }
  if (row === 'deleted') {
    if (action === 'remove') return {}
    // An app's save brings back what it shows.
    if (isApp) return action === 'tick' ? { bought: SEEN } : { toBuy: EDITS[action as 'raise'] ?? SEEN }
    return { asks: true }
  }
  switch (action) {
    case 'tick':
    case 'clear':
      if (row === 'renamed') return { asks: !isApp }
      return { bought: bought + wanted, toBuy: toBuy - wanted, row: action === 'tick' ? 'changed' : 'cleared' }
    case 'remove':
      return row === 'renamed' ? { asks: !isApp } : { toBuy: toBuy - wanted, row: 'deleted' }
    case 'plus':
      return { toBuy: toBuy + 1, row: 'changed' }
    case 'minus':
      return { toBuy: toBuy - Math.min(wanted, 1), row: 'changed' }
    case 'raise':
    case 'lower':
      if (bought === 0 && toBuy !== SEEN && toBuy !== EDITS[action] && !isApp) return { asks: true }
      return { toBuy: Math.max(EDITS[action] - bought, 0), row: 'changed' }
    case 'rename':
      // Another product is needed, whatever was bought. An app renames the completed to-do.
      return { toBuy: bought > 0 && (!isApp || row === 'cleared') ? SEEN : toBuy, row: 'renamed' }
    case 'undo':
      return row === 'same' || row === 'renamed' ? { toBuy: SEEN + 1, row: 'changed' } : { asks: true }
    default:
      return { asks: row === 'cleared' && !isApp }
  }
}

function applyToTickedRow({ bought, toBuy, row }: Ledger, { channel, action }: Step): Partial<Ledger> {
  const isApp = channel === 'app'
  if (action === 'add' || action === 'dish') return { toBuy: toBuy + ADDED }
  if (action === 'clear' || action === 'remove') return { row: row === 'unticked' ? row : 'cleared' }
  if (row === 'cleared') {
    if (!isApp) return { asks: true }
    return action === 'tick' ? { toBuy: SEEN } : {}
  }
  const [side, amount] = row === 'unticked' ? ['toBuy', toBuy] : ['bought', bought]
  switch (action) {
    case 'tick':
      return { bought: 0, toBuy: toBuy + bought, row: 'unticked' }
    case 'plus':
    case 'minus':
      return { [side]: amount + (action === 'plus' ? 1 : -1) }
    case 'raise':
    case 'lower':
      return amount !== SEEN && amount !== EDITS[action] && !isApp ? { asks: true } : { [side]: EDITS[action] }
    default:
      return {}
  }
}

// The clients

interface Scene {
  scope: TestCleanupScope
  server: { url: string }
  list: TestList
  id: string
  isTicked: boolean
  undoVersion: number
}

/** Performs the action on what was loaded earlier, and returns what its user is told. */
type Prepared = () => Promise<string>

const toEdit = (action: Action): Record<string, string> =>
  action === 'note'
    ? { note: 'organic' }
    : action === 'rename'
      ? { product_type: NEW_NAME }
      : { quantity: String(EDITS[action as 'raise']) }

const toFields = (form: Record<string, string | readonly string[]>) =>
  Object.entries(form).flatMap(([name, values]) => [values].flat().map((value): [string, string] => [name, value]))

async function submit(
  client: TestClient,
  { path, form }: { path: string; form: Record<string, string | readonly string[]> }
) {
  const response = await client.postRaw(path, toFields(form), ENGLISH)
  assert.ok([303, 409].includes(response.status), `${path}: ${response.status}`)
  return response.status === 409 ? response.text : (await client.get(String(response.headers.location), ENGLISH)).text
}

/** Presses the button of the page's message that adds up, if it has one. */
async function addUp(client: TestClient, html: string): Promise<string> {
  const [, value] = /name="linhas" value="([^"]*)"/.exec(html) ?? []
  for (const form of value ? scrapeHtmlForms(html) : []) {
    const button = form.buttons.find(({ name }) => name === 'linhas')
    if (button) return submit(client, form.buildSubmission({}, button))
  }
  return html
}

const readOutcome = (html: string): string => (/pick_|name="restore"/.test(html) ? 'choose' : readMessage(html))

async function clearBasket({ list }: Scene): Promise<void> {
  const items = (await list.getItems()).flatMap(({ id, version, done }) => (done ? { id, version } : []))
  if (items.length > 0) await list.post('/clear', { items })
}

async function preparePage(scene: Scene, action: Action): Promise<Prepared> {
  const { list, id, isTicked } = scene
  const { user, base } = list
  const [page, itemPage] = [await list.getPage(), await list.getPage(`/artigo/${id}`)]
  const rows = getHtmlFormByAction(page, `${base}/marcar`)
  const quick = getHtmlFormByAction(page, `${base}/`).buildSubmission()
  const stepper = getHtmlFormByAction(itemPage, `${base}/quantidade`)
  const press = (path: string, value: string) =>
    stepper.buildSubmission({}, stepper.findButton(`${base}/${path}`, value))
  const tick = () => submit(user, rows.buildSubmission({ done: isTicked ? [] : [id] }))
  const actions: Partial<Record<Action, () => Promise<string>>> = {
    tick,
    clear: async () => (isTicked ? submit(user, { ...rows.buildSubmission(), path: `${base}/limpar` }) : tick()),
    plus: () => submit(user, press('quantidade', `${id}:1000`)),
    minus: () => submit(user, press('quantidade', `${id}:-1000`)),
    remove: () => submit(user, press('apagar', id)),
    add: async () =>
      addUp(user, await submit(user, { path: quick.path, form: { ...quick.form, entry: `${ADDED} milk` } })),
    dish: async () => cookNew(list, randomUUID(), `${ADDED} milk`),
    undo: () =>
      submit(user, {
        path: `${base}/anular`,
        form: { ...rows.buildSubmission().form, version: String(scene.undoVersion) }
      })
  }
  const edit = () => submit(user, getHtmlFormByAction(itemPage, `${base}/artigo/${id}`).buildSubmission(toEdit(action)))
  return async () => readOutcome(await (actions[action] ?? edit)())
}

/** Sends what the list's script sends. test/browser/together.test.ts checks the script itself. */
async function prepareOutbox({ list, id, isTicked, undoVersion }: Scene, action: Action): Promise<Prepared> {
  const { user, base } = list
  const rows = getHtmlFormByAction(await list.getPage(), `${base}/marcar`).buildSubmission().form
  const post = async (path: string, fields: Record<string, string>) => {
    const response = await user.post(
      `${base}/${path}`,
      { shown: String(rows.shown), operation: randomUUID(), ...fields },
      { ...ENGLISH, accept: 'application/json' }
    )
    assert.ok(response.status < 400 || response.status === 409, response.text)
    return response.json() as {
      message?: string
      conflicts?: unknown
      shown?: number
      action?: { name: string; value: string }
      moreActions?: []
    }
  }
  const seen = { product_type: 'milk', quantity: String(SEEN), unit: '', local: '', note: '' }
  const seenFields = Object.fromEntries(Object.entries(seen).map(([name, value]) => [`seen_${name}`, value]))
  const tick = () => post('marcar', { [isTicked ? 'open' : 'done']: id })
  const actions: Partial<Record<Action, () => ReturnType<typeof post>>> = {
    tick,
    clear: () => (isTicked ? post('limpar', { was: String(rows.was) }) : tick()),
    plus: () => post('quantidade', { step: `${id}:1000`, step_unit: '' }),
    minus: () => post('quantidade', { step: `${id}:-1000`, step_unit: '' }),
    remove: () => post('apagar', { id }),
    undo: () => post('anular', { version: String(undoVersion) }),
    async add() {
      const json = await post('', { entry: `${ADDED} milk` })
      const button = [json.action, ...(json.moreActions ?? [])].find(offered => offered?.name === 'linhas')
      return button ? post('mais', { linhas: button.value, shown: String(json.shown) }) : json
    }
  }
  return async () => {
    const json = await (actions[action]?.() ?? post(`artigo/${id}`, { ...seen, ...seenFields, ...toEdit(action) }))
    return json.conflicts ? 'choose' : (json.message ?? '')
  }
}

async function prepareGuest(
  { scope, server, list, id, isTicked }: Scene,
  action: Action,
  owner: TestList
): Promise<Prepared> {
  const link = `/p/${await createShareTokenViaApi(owner.user, list.id, { may: 'write', days: 7 }, 'guest-links')}`
  const guest = new TestClient(scope, server)
  const form = getHtmlFormByAction((await guest.get(link)).text, link)
  const values: Record<string, string | string[]> =
    action === 'add' ? { entry: `${ADDED} milk` } : { done: isTicked ? [] : [id] }
  return async () => readMessage(await addUp(guest, await submit(guest, form.buildSubmission(values))))
}

/** An app that sends no `If-Match`, and each request twice. */
class PairApp extends ReplayedApp {
  protected override async send(method: string, body = ''): Promise<void> {
    for (const _attempt of [1, 2])
      assert.ok([201, 204, 404].includes((await this.client.send(method, this.todo.href, body)).status))
  }
}

async function prepareApp({ list, isTicked }: Scene, action: Action): Promise<Prepared> {
  const app = new PairApp(list)
  await app.poll()
  const { note, product_type: name = 'milk', quantity = SEEN } = toEdit(action)
  return async () => {
    if (action === 'remove') await app.remove()
    else if (action === 'tick') await (isTicked ? app.untick() : app.tick())
    else await app.save(note ? { DESCRIPTION: note } : { SUMMARY: `${quantity} ${name}` })
    return ''
  }
}

const QUESTION = /choose|since|removed|deleted|no longer|already|changed/

/** Runs a pair on a new list, and compares the list with the ledger after each step. */
async function checkActionPair(
  scope: TestCleanupScope,
  { server }: PairSite,
  users: TestHousehold,
  { isTicked, steps }: Pair
): Promise<void> {
  const { ana, rui } = await createSharedTestList(users)
  const hasUndo = steps.some(({ action }) => action === 'undo')
  await ana.type(`${hasUndo ? SEEN + 1 : SEEN} milk`)
  const undoVersion = hasUndo ? await ana.edit('milk', { quantity: SEEN }) : 0
  if (isTicked) await ana.edit('milk', { done: true })
  const { id } = await ana.getItem('milk')
  const scenes = [ana, rui].map(list => ({ scope, server, list, id, isTicked, undoVersion }))
  const prepared: Prepared[] = []
  for (const [index, { channel, action }] of steps.entries()) {
    const prepare = { page: preparePage, outbox: prepareOutbox, guest: prepareGuest, app: prepareApp }[channel]
    prepared.push(await prepare(scenes[index] as Scene, action, ana))
  }

  const sum = async (isDone: boolean) =>
    (await ana.getItems()).reduce((total, { done, quantity }) => total + (done === isDone ? quantity : 0), 0)
  let ledger: Ledger = { bought: isTicked ? SEEN : 0, toBuy: isTicked ? 0 : SEEN, row: 'same' }
  let cleared = 0
  for (const [index, step] of steps.entries()) {
    const inBasket = await sum(true)
    const told = await (prepared[index] as Prepared)()
    // A purchase may leave the basket only for somebody who has seen it there, or for an app, which may have.
    const mayClear = step.action === 'clear' || (step.action === 'remove' && (isTicked || step.channel === 'app'))
    if (mayClear) cleared += Math.max(inBasket - (await sum(true)), 0)
    if (step.action === 'clear' && !isTicked) {
      cleared += await sum(true)
      await clearBasket(scenes[index] as Scene)
    }
    const { asks, ...next } = { ...ledger, ...(isTicked ? applyToTickedRow : applyToOpenRow)(ledger, step) }
    ledger = next
    assert.deepEqual(
      { bought: cleared + (await sum(true)), toBuy: await sum(false) },
      { bought: ledger.bought, toBuy: ledger.toBuy }
    )
    if (asks) assert.match(told, QUESTION)
  }
}

/** Returns a line for each pair that fails. */
export async function listFailingPairs(
  scope: TestCleanupScope,
  site: PairSite,
  pairs: readonly Pair[]
): Promise<string[]> {
  const failures: string[] = []
  let users: TestHousehold | undefined
  for (const [index, pair] of pairs.entries()) {
    // An account has a limited number of lists.
    if (!users || index % 40 === 0) users = await createTestHousehold(scope, site)
    await checkActionPair(scope, site, users, pair).catch((error: assert.AssertionError) =>
      failures.push(
        `${describePair(pair)}: ${error.operator === 'deepStrictEqual' ? `${JSON.stringify(error.actual)}, not ${JSON.stringify(error.expected)}` : error.message}`
      )
    )
  }
  return failures
}

export async function checkActionPairs(scope: TestCleanupScope, site: PairSite, pairs: readonly Pair[]): Promise<void> {
  const failures = await listFailingPairs(scope, site, pairs)
  assert.ok(failures.length === 0, `${failures.length} of ${pairs.length} pairs fail:\n${failures.join('\n')}`)
}

/** Each pair makes a list, and sends about 20 requests. */
export const PAIR_LIMITS = { API_LIMIT: '100000', WRITE_LIMIT: '100000', PAGE_LIMIT: '100000' }
