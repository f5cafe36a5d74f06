// A topic names a list or an account whose versions may have changed. Topics travel between web servers of different
// releases, so their format must not change.

import type { ListChangeEvent } from '../changes/change-log.ts'

export const toListTopic = (listId: number): string => `list:${listId}`
export const toAccountTopic = (accountId: number): string => `account:${accountId}`

/** Returns the topics of a change. They include its author, who may have just created or joined the list. */
export const getChangeTopics = ({ actorId, listId, detail: { pair } }: ListChangeEvent): string[] => [
  toListTopic(listId),
  ...(pair ? [toListTopic(pair.listId)] : []),
  toAccountTopic(actorId)
]
