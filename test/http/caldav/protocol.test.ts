import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  assertDavError,
  buildCalendar,
  buildDavXml,
  buildTodo,
  DAV_DATA_PROPERTIES,
  parseMultistatus,
  readTodoProperty,
  TestTaskApp
} from '../../helper/caldav.ts'
import {
  createListViaApi,
  createTestList,
  createTestUser,
  IF_MATCH_ANY_OPTIONS,
  sendTestRequest,
  setUpSuiteSite,
  shareListViaApi
} from '../../helper.ts'

const buildPropfind = (properties: string) => buildDavXml('D:propfind', `<D:prop>${properties}</D:prop>`)
const buildQuery = (filter: string, component = 'VTODO') =>
  buildDavXml(
    'C:calendar-query',
    `${DAV_DATA_PROPERTIES}<C:filter><C:comp-filter name="VCALENDAR">
    <C:comp-filter name="${component}">${filter}</C:comp-filter></C:comp-filter></C:filter>`
  )
const buildTextFilter = (name: string, text: string, attributes = '') =>
  `<C:prop-filter name="${name}"><C:text-match ${attributes}>${text}</C:text-match></C:prop-filter>`
const repeat = (length: number, build: (index: number) => string) =>
  Array.from({ length }, (_, index) => build(index)).join('')

describe('CalDAV: protocol', () => {
  const site = setUpSuiteSite('sqlite', { household: true })
  const createApp = async () => new TestTaskApp(await createTestList(site.users.ana))

  test('the root and the well-known path lead to the account’s collection', async () => {
    const app = await createApp()
    for (const method of ['GET', 'PROPFIND']) {
      const { status, headers } = await sendTestRequest(`${app.url}/.well-known/caldav`, { method })
      assert.deepEqual([status, headers.location], [307, '/dav/'])
    }
    const [root] = parseMultistatus(await app.send('PROPFIND', '/')).responses
    const [home, other] = parseMultistatus(await app.send('PROPFIND', '/dav', '', { depth: '0' })).responses
    assert.deepEqual(
      [root?.['current-user-principal'], home?.['calendar-home-set'], other],
      ['/dav/', '/dav/', undefined]
    )
    const { status, headers } = await sendTestRequest(app.url + app.path, { method: 'OPTIONS' })
    assert.deepEqual([status, headers.dav, headers['x-served-by']], [200, '1, 3, calendar-access', site.server.name])
  })

  test('only active lists are offered, and an unused first list keeps its path', async t => {
    const user = await createTestUser(t, site)
    await createListViaApi(user, 'A & <B>')
    await shareListViaApi(site.users.rui, 'first', user)
    for (const state of [{ isPutAway: true }, { isTemplate: true }]) {
      const list = await createTestList(user)
      assert.equal((await user.api.patch(list.apiPath, state, IF_MATCH_ANY_OPTIONS)).status, 200)
      assert.equal((await new TestTaskApp(list).requestSync()).status, 404)
    }
    const app = new TestTaskApp({ user, id: '' })
    const [, first, ...others] = parseMultistatus(await app.send('PROPFIND', '/dav/', '', { depth: '1' })).responses
    assert.deepEqual(
      others.map(({ displayname }) => displayname),
      ['A & <B>', 'Rui Melo’s list']
    )
    await user.addItem({ tipo: 'milk' })
    assert.equal(parseMultistatus(await app.send('PROPFIND', first?.href)).responses.length, 2)
  })

  test('unknown properties get 404, and PROPPATCH 403, inside a 207', async () => {
    const app = await createApp()
    const color = '<x:color xmlns:x="urn:&quot;&lt;}"/>'
    const found = await app.send('PROPFIND', '', buildPropfind(`<D:displayname/>${color}`))
    assert.match(found.text, /Casa.*200 OK.*<color xmlns="urn:&quot;&lt;}"\/>.*404 Not Found/)
    const update = buildDavXml('D:propertyupdate', `<D:set><D:prop>${color}</D:prop></D:set>`)
    assert.equal((await app.send('PROPPATCH', 'missing.ics', update)).status, 404)
    const [refused] = parseMultistatus(await app.send('PROPPATCH', '', update)).responses
    assert.deepEqual([refused?.color, refused?.status], ['', 'HTTP/1.1 403 Forbidden'])
    assert.match((await app.send('PROPFIND', '', buildDavXml('D:propfind', '<D:propname/>'))).text, /<d:displayname\/>/)
  })

  test('lists cannot be created or deleted, nor to-dos moved', async () => {
    const app = await createApp()
    await app.create('a', 'SUMMARY:milk')
    for (const [method, path] of [
      ['MKCALENDAR', '/dav/new/'],
      ['MKCOL', '/dav/new/'],
      ['DELETE', ''],
      ['MOVE', 'a.ics'],
      ['COPY', 'a.ics']
    ] as const)
      assertDavError(await app.send(method, path, '<x/>'), 403, 'need-privileges')
    assert.deepEqual(await app.syncSummaries(), ['milk'])
  })

  test('a query filters by component, text, presence and time', async () => {
    const app = await createApp()
    await app.create('a', 'SUMMARY:Milk')
    await app.create('b', 'SUMMARY:tea', 'STATUS:COMPLETED', 'DUE:20270105T100000Z')
    await app.create('c', 'SUMMARY:jam', 'DTSTART;TZID=Asia/Tokyo:20270201T100000', 'DURATION:P5D')
    for (const [query, expected] of [
      [buildQuery(''), 'abc'],
      [buildQuery('<C:time-range start="20000101T000000Z"/>', 'VEVENT'), ''],
      [buildQuery(buildTextFilter('SUMMARY', 'mil')), 'a'],
      [buildQuery(buildTextFilter('SUMMARY', 'mil', 'collation="i;octet"')), ''],
      [buildQuery(buildTextFilter('STATUS', 'COMPLETED', 'negate-condition="yes"')), 'ac'],
      [buildQuery('<C:prop-filter name="COMPLETED"><C:is-not-defined/></C:prop-filter>'), 'ac'],
      [buildQuery('<C:prop-filter name="DTSTART"><C:param-filter name="TZID"/></C:prop-filter>'), 'c'],
      [buildQuery('<C:time-range start="20270105T000000Z" end="20270106T000000Z"/>'), 'ab'],
      [buildQuery('<C:time-range start="20270205T000000Z"/>'), 'ac']
    ]) {
      const { responses } = parseMultistatus(await app.send('REPORT', '', query))
      assert.equal(
        responses
          .map(found => readTodoProperty(found['calendar-data'] ?? '', 'UID'))
          .sort()
          .join(''),
        expected,
        query
      )
    }
  })

  test('a multiget has the bytes of a GET, and 404 for what is not on the list', async () => {
    const [app, other] = [await createApp(), await createApp()]
    const todo = await app.create('a', 'SUMMARY:<b>&amp; ]]>')
    const missing = [
      (await other.create('a', 'SUMMARY:tea')).href,
      `${app.path}%ff`,
      `${app.path}%00`,
      `${app.path}b.ics`
    ]
    const hrefs = [...missing, app.url + todo.href].map(href => `<D:href>${href}</D:href>`).join('')
    const { responses } = parseMultistatus(
      await app.send('REPORT', '', buildDavXml('C:calendar-multiget', DAV_DATA_PROPERTIES + hrefs))
    )
    const found = responses.pop()
    assert.deepEqual({ href: found?.href, etag: found?.getetag, data: found?.['calendar-data'] }, todo)
    assert.deepEqual(
      responses,
      missing.map(href => ({ href, status: 'HTTP/1.1 404 Not Found' }))
    )
  })

  test('a to-do’s length is that of its GET', async () => {
    const app = await createApp()
    const { href, data } = await app.create('a', 'SUMMARY:pão')
    const [found] = parseMultistatus(await app.send('PROPFIND', href)).responses
    assert.equal(Number(found?.getcontentlength), Buffer.byteLength(data))
  })

  test('an unsupported request names its precondition', async () => {
    const app = await createApp()
    for (const [body, condition] of [
      [buildDavXml('C:free-busy-query', ''), 'supported-report'],
      [buildQuery(buildTextFilter('UID', 'a', 'collation="other"')), 'supported-collation'],
      [buildQuery(buildTextFilter('UID', 'a').repeat(20)), 'supported-filter'],
      [buildQuery(buildTextFilter('SUMMARY', 'a'.repeat(256))), 'supported-filter'],
      [buildQuery('<C:time-range start="soon"/>'), 'valid-filter']
    ] as const)
      assertDavError(await app.send('REPORT', '', body), 403, condition)
    assertDavError(await app.send('PROPFIND', '/dav/', '', { depth: 'infinity' }), 403, 'propfind-finite-depth')
    for (const uid of 'ab') await app.create(uid, 'SUMMARY:milk')
    assertDavError(
      await app.requestSync('', '<D:limit><D:nresults>1</D:nresults></D:limit>'),
      507,
      'number-of-matches-within-limits'
    )
  })

  test('XML that is malformed, has a DOCTYPE or exceeds a limit is refused', async () => {
    const app = await createApp()
    const wrap = (content: string) => buildDavXml('D:sync-collection', content)
    for (const body of [
      'text',
      wrap('<a>'),
      wrap('&nbsp;'),
      wrap('<xml:a/>'),
      wrap('').replace('?>', '?><!DOCTYPE a [<!ENTITY b "c">]>'),
      wrap('<a>'.repeat(16) + '</a>'.repeat(16)),
      wrap('<a/>'.repeat(50_000)),
      wrap(`<a${repeat(100_000, n => ` a${n}=""`)}/>`),
      wrap(`<a${repeat(40, n => ` xmlns:a${n}="b"`)}/>`),
      wrap(`<D:prop>${repeat(101, n => `<a${n}/>`)}</D:prop>`),
      wrap(`<${'a'.repeat(201)}/>`)
    ])
      assert.equal((await app.send('REPORT', '', body)).status, 400, body.slice(0, 200))
    for (const [method, kilobytes] of [
      ['REPORT', 2048],
      ['PROPFIND', 64],
      ['PUT', 80]
    ] as const)
      assert.equal((await app.send(method, 'a.ics', ' '.repeat(kilobytes * 1024 + 1))).status, 413)
  })

  test('anything but one valid to-do is refused, and stores nothing', async () => {
    const app = await createApp()
    for (const [body, condition] of [
      ['', 'valid-calendar-data'],
      [Buffer.from(buildTodo('a', 'SUMMARY:pão'), 'latin1'), 'valid-calendar-data'],
      [buildTodo('a').repeat(2), 'valid-calendar-data'],
      [buildTodo('a', 'DESCRIPTION:two', 'lines'), 'valid-calendar-data'],
      [buildTodo('a', 'SUMMARY;X="a:milk'), 'valid-calendar-data'],
      [buildTodo('a', 'BEGIN:VALARM'), 'valid-calendar-data'],
      [buildTodo('a').replaceAll('VTODO', 'VEVENT'), 'supported-calendar-component'],
      [buildCalendar(), 'valid-calendar-object-resource'],
      [buildTodo('a'.repeat(256)), 'valid-calendar-object-resource'],
      [buildTodo('a', 'END:VTODO', 'BEGIN:VTODO', 'UID:b'), 'valid-calendar-object-resource'],
      [buildTodo('a', 'END:VTODO', 'BEGIN:VTODO', 'UID:a'), 'valid-calendar-object-resource'],
      [buildTodo('a', `X-LARGE:${'a'.repeat(65_000)}`), 'max-resource-size']
    ] as const)
      assertDavError(await app.send('PUT', 'a.ics', body), 403, condition)
    assert.deepEqual(await app.sync(), [])
  })

  test('an empty or unreadable property is left out, and does not refuse the to-do', async () => {
    const app = await createApp()
    for (const [index, lines] of [
      ['DUE:', 'LAST-MODIFIED:today', 'STATUS;VALUE=RECUR:FREQ=DAILY'],
      ['DUE;VALUE=DATE:', 'DTSTART:soon'],
      ['RRULE:FREQ=DAILY;UNTIL=202', 'RRULE:FREQ=SOMETIMES'],
      ['X-A B:c', 'X-A', 'X-A;B="c:d', 'END;X=1:VTODO'],
      ['BEGIN:VTODO', 'END:VTODO']
    ].entries()) {
      const { data } = await app.create(`${index}`, 'SUMMARY:milk', ...lines, 'PRIORITY:1')
      assert.match(data, /SUMMARY:milk\s+STATUS:NEEDS-ACTION\s+PRIORITY:1\s+END:VTODO\s+END:VCALENDAR/)
    }
    const nested = await app.create('nested', ...Array(3000).fill('BEGIN:A'), ...Array(3000).fill('END:A'))
    assert.equal(nested.data.match(/BEGIN:A/g)?.length, 2)
    assert.match((await app.create('rule', 'RRULE:FREQ=WEEKLY;')).data, /RRULE:FREQ=WEEKLY\r/)
  })

  test('a byte order mark, bare line feeds and a fold inside a character are read', async () => {
    const app = await createApp()
    const bytes = Buffer.from(`\xef\xbb\xbf${buildTodo('a', 'SUMMARY:p\xc3\r\n \xa3o').replaceAll('\r', '')}`, 'latin1')
    await app.send('PUT', 'a.ics', bytes)
    assert.deepEqual(await app.syncSummaries(), ['pão'])
  })
})
