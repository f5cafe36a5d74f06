import { MAX_TODO_ID_LENGTH } from '../../model/limits.ts'
import { hasControlCharacters } from '../../shared/text.ts'

/** The caller's principal, and also the collection of their lists. */
export const HOME_PATH = '/dav/'

export const getListPath = (listId: number | string): string => `${HOME_PATH}${listId}/`

export const getTodoPath = (listId: number, name: string): string => getListPath(listId) + encodeURIComponent(name)

export const isValidTodoId = (nameOrUid: string): boolean =>
  nameOrUid !== '' && nameOrUid.length <= MAX_TODO_ID_LENGTH && !hasControlCharacters(nameOrUid)

/** Returns the name of the to-do that an absolute or relative URL refers to; undefined if it cannot be on this list. */
export function findTodoName(listId: number, url: string): string | undefined {
  const listPath = getListPath(listId)
  try {
    const { pathname } = new URL(url, `http://localhost${listPath}`)
    const segment = pathname.slice(listPath.length)
    const name = decodeURIComponent(segment)
    return pathname.startsWith(listPath) && !segment.includes('/') && isValidTodoId(name) ? name : undefined
  } catch {
    return undefined
  }
}
