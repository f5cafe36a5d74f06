import assert from 'node:assert/strict'
import { test } from 'node:test'
import { buildRowXml, buildSheetXml, buildWorkbook } from '../helper/workbooks.ts'
import { buildMultipartForm, createTestUser, extractVisibleText, setUpSuiteSite } from '../helper.ts'

const site = setUpSuiteSite('sqlite')
const IMPORT_PATH = '/listas/importar'

const rows =
  buildRowXml('Item|Price|Shop') + buildRowXml('milk|9|Lidl') + buildRowXml('ham', 'hidden="1"') + buildRowXml('rice')
const WORKBOOK = buildWorkbook({
  sheets: [buildSheetXml(rows, ['C2:C4'], '<col min="2" max="2" hidden="1"/>'), buildSheetXml(buildRowXml('tea'))],
  hiddenSheetIndexes: [1]
})
const NOTES = /Sheet1.*Row 3 is hidden.*Column B is hidden.*Sheet2.*This sheet is hidden/s

test('the API reports the hidden and merged cells of a workbook', async t => {
  const { api } = await createTestUser(t, site)
  const headers = { 'content-type': 'application/octet-stream', 'accept-language': 'en' }
  const response = await api.post('/import', undefined, { raw: WORKBOOK, headers })
  const { unread, doubts } = response.json() as Record<string, unknown>
  assert.match(JSON.stringify(unread), NOTES)
  assert.match(JSON.stringify(doubts), /Row 4 repeats the value of a merged cell/)
})

test('each preview of a workbook names its hidden cells, and only the visible ones are imported', async t => {
  const user = await createTestUser(t, site)
  await user.get(IMPORT_PATH)
  function submit(fields: Record<string, string>, bytes: Buffer = Buffer.alloc(0)) {
    const hidden = { csrf_token: user.csrf() ?? '', operation: user.hidden('operation') ?? '', do: 'look' }
    const { type, body } = buildMultipartForm({ ...hidden, ...fields }, [{ field: 'file', name: 'a.xlsx', bytes }])
    return user.send('POST', IMPORT_PATH, { headers: { 'content-type': type, 'accept-language': 'en' }, body })
  }
  const page = (await submit({}, WORKBOOK)).text
  assert.match(extractVisibleText(page), NOTES)
  const text = /<textarea[^>]*>\n([^<]*)/.exec(page)?.[1] ?? ''
  const sheets = /name="sheets" value="([^"]*)"/.exec(page)?.[1]?.replaceAll('&quot;', '"') ?? ''
  assert.match(extractVisibleText((await submit({ text, sheets })).text), NOTES)
  for (const fields of [
    { text: 'salt', sheets },
    { text, sheets: '[null,{"sheet":"a","kind":"hidden"}]' },
    { text, sheets: '[' }
  ]) {
    const response = await submit(fields)
    assert.deepEqual([response.status, response.text.includes('is hidden')], [200, false])
  }
  // With these, the form has all its fields, which is as many as an upload may have.
  const others = { packed: '', columns: '', decimal: 'point', name: 'a' }
  assert.equal((await submit({ ...others, text, sheets, do: 'import', to: 'first' })).status, 303)
  assert.deepEqual((await user.items()).map(({ tipo, local }) => `${tipo} ${local}`).sort(), ['milk Lidl', 'rice Lidl'])
})
