import type { ImportCollector } from './collector.ts'
import type { ImportHeading } from './text-headings.ts'

interface OpenHeading extends ImportHeading {
  line: number
  hasItems: boolean
  isUsed: boolean
}

/** Tracks the headings that apply to a line, and reports those that applied to no item. */
export function createHeadingStack({ reportSkipped }: ImportCollector) {
  let open: OpenHeading[] = []
  const close = (isClosed: (heading: OpenHeading) => boolean) => {
    for (const { kind, text, line, isUsed } of open.filter(isClosed))
      if (text && !isUsed) reportSkipped(text, { key: kind === 'other' ? 'file.aside' : 'file.onlyHeading' }, line)
    open = open.filter(heading => !isClosed(heading))
  }
  return {
    closeAll: () => close(() => true),

    push(heading: ImportHeading, line: number): void {
      const last = open.at(-1)
      // A shop directly above an aisle has the following aisles too.
      if (last?.kind === 'shop' && !last.hasItems && heading.kind === 'category' && last.level === heading.level)
        last.level -= 0.5
      close(({ kind, level }) => kind === heading.kind || level >= heading.level)
      open.push({ ...heading, line, hasItems: false, isUsed: false })
    },

    /** Returns the text of the heading of this kind for an item; empty if there is none. */
    use(kind: 'shop' | 'category'): string {
      for (const heading of open) heading.hasItems = true
      const found = open.find(heading => heading.kind === kind)
      if (found) found.isUsed = true
      return found?.text ?? ''
    }
  }
}
