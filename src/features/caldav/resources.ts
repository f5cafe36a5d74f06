// The WebDAV properties of the site's root, an account, a list and a to-do.

import type { ApiCaller } from '../../accounts/tokens/service.ts'
import { getTranslatorForLanguage } from '../../i18n/index.ts'
import { hasRole } from '../../lists/access.ts'
import { formatSyncToken } from '../../lists/todos/identity.ts'
import type { TodoList } from '../../lists/todos/service.ts'
import type { Todo } from '../../lists/todos/todo.ts'
import { MAX_TODO_BYTES } from '../../model/limits.ts'
import { formatListName } from '../../model/list-name.ts'
import { COLLATIONS } from './filter.ts'
import { formatTodo, TODO_CONTENT_TYPE } from './icalendar.ts'
import type { DavResource } from './multistatus.ts'
import { getListPath, getTodoPath, HOME_PATH } from './paths.ts'
import { escapeXml, formatElement, formatHref } from './xml.ts'

const READ_PRIVILEGES = ['<d:read/>', '<d:read-current-user-privilege-set/>']
const WRITE_PRIVILEGES = [...READ_PRIVILEGES, '<d:write-content/>', '<d:bind/>', '<d:unbind/>']
const REPORTS = ['<c:calendar-query/>', '<c:calendar-multiget/>', '<d:sync-collection/>']

const formatEach = (name: string, contents: string[]): string =>
  contents.map(content => formatElement(name, content)).join('')

const formatHomeHref = (): string => formatHref(HOME_PATH)

const formatPrivileges = ({ scope }: ApiCaller, { access }: TodoList): string =>
  formatEach('d:privilege', scope === 'write' && hasRole(access.role, 'writer') ? WRITE_PRIVILEGES : READ_PRIVILEGES)

export const ROOT_RESOURCE: DavResource = {
  path: '/',
  properties: { 'd:resourcetype': () => '<d:collection/>', 'd:current-user-principal': formatHomeHref }
}

export const toHomeResource = ({ account }: ApiCaller): DavResource => ({
  path: HOME_PATH,
  properties: {
    'd:resourcetype': () => '<d:collection/><d:principal/>',
    'd:displayname': () => escapeXml(account.name),
    'd:current-user-principal': formatHomeHref,
    'd:current-user-privilege-set': () => formatEach('d:privilege', READ_PRIVILEGES),
    'd:principal-URL': formatHomeHref,
    'c:calendar-home-set': formatHomeHref,
    'c:calendar-user-address-set': () => formatHref(`mailto:${account.email}`)
  }
})

export function toListResource(caller: ApiCaller, list: TodoList): DavResource {
  const { row, access } = list
  const naming = { name: row.name, isFirst: row.firstOf === access.actorId, owner: access.owner ?? caller.account.name }
  return {
    path: getListPath(row.id),
    properties: {
      'd:resourcetype': () => '<d:collection/><c:calendar/>',
      'd:displayname': () => escapeXml(formatListName(getTranslatorForLanguage(access.language), naming)),
      'd:current-user-principal': formatHomeHref,
      'd:current-user-privilege-set': () => formatPrivileges(caller, list),
      // The caller's is the only principal that they can read.
      'd:owner': formatHomeHref,
      'd:supported-report-set': () =>
        formatEach(
          'd:supported-report',
          REPORTS.map(report => formatElement('d:report', report))
        ),
      'd:sync-token': () => formatSyncToken(row),
      'cs:getctag': () => formatSyncToken(row),
      'c:supported-calendar-component-set': () => '<c:comp name="VTODO"/>',
      'c:supported-collation-set': () => formatEach('c:supported-collation', [...COLLATIONS.keys()]),
      'c:max-resource-size': () => String(MAX_TODO_BYTES)
    }
  }
}

export const toTodoResource = (caller: ApiCaller, list: TodoList, todo: Todo): DavResource => ({
  path: getTodoPath(list.row.id, todo.name),
  properties: {
    'd:resourcetype': () => '',
    'd:current-user-principal': formatHomeHref,
    'd:current-user-privilege-set': () => formatPrivileges(caller, list),
    'd:getetag': () => todo.etag,
    'd:getcontenttype': () => TODO_CONTENT_TYPE,
    'd:getcontentlength': () => String(Buffer.byteLength(formatTodo(list, todo))),
    'c:calendar-data': () => escapeXml(formatTodo(list, todo))
  }
})
