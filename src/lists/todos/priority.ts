// Task apps see an urgent item with the highest PRIORITY. Any other priority is one of the account's extras.

import type { JcalProperty, TodoExtras } from '../items/todo-extras.ts'

const HIGHEST: JcalProperty = ['priority', {}, 'integer', 1]

const isPriority = ([name]: JcalProperty): boolean => name === HIGHEST[0]

const hasHighestPriority = ({ properties }: TodoExtras): boolean =>
  Number(properties.find(isPriority)?.[3]) === HIGHEST[3]

const withPriority = (extras: TodoExtras, priority: JcalProperty[]): TodoExtras => ({
  ...extras,
  properties: [...extras.properties.filter(property => !isPriority(property)), ...priority]
})

export const withHighestPriority = (extras: TodoExtras): TodoExtras => withPriority(extras, [HIGHEST])

/**
 * Takes the urgency out of the extras that an app has sent. It is undefined if they repeat a highest priority that is among
 * the stored extras, as it is if release 1.4 received it.
 */
export function splitUrgency(
  sent: TodoExtras,
  stored: TodoExtras
): { extras: TodoExtras; isUrgent: boolean | undefined } {
  if (!hasHighestPriority(sent)) return { extras: sent, isUrgent: false }
  if (hasHighestPriority(stored)) return { extras: sent, isUrgent: undefined }
  return { extras: withPriority(sent, stored.properties.filter(isPriority)), isUrgent: true }
}
