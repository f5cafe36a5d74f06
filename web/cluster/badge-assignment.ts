// The short marks that identify hosts on the cluster page: a letter for a web server, a number for a database node.
// Colour is only a secondary cue.

export interface ServerBadge {
  name: string
  index: number
  text: string
  colour: number
}

const COLOUR_COUNT = 6

/**
 * Creates a function that gives each host name a stable badge. `web02` is B and `mariadb02` is 2, whichever responded
 * first; a name without such a number gets the first free badge.
 */
export function createServerBadgeAssigner(toText: (index: number) => string): (name: string) => ServerBadge {
  const marks = new Map<string, ServerBadge>()
  const isTaken = (index: number) => [...marks.values()].some(mark => mark.index === index)
  const firstFree = () => {
    let index = 0
    while (isTaken(index)) index += 1
    return index
  }
  return name => {
    const existing = marks.get(name)
    if (existing) return existing
    const suffix = Number(/(\d+)$/.exec(name)?.[1] ?? 0)
    const index = suffix >= 1 && suffix <= 26 && !isTaken(suffix - 1) ? suffix - 1 : firstFree()
    const mark = { name, index, text: toText(index), colour: index % COLOUR_COUNT }
    marks.set(name, mark)
    return mark
  }
}

export const indexToBadgeLetter = (index: number): string => (index < 26 ? String.fromCharCode(65 + index) : '*')
export const indexToBadgeNumber = (index: number): string => String(index + 1)
