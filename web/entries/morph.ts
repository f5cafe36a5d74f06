// Updates the list in place to match the server's HTML. Loaded late, as the first view does not need it.

import { Idiomorph } from 'idiomorph'

/** Keeps an item's open panel, which is not in the server's HTML. */
const callbacks = { beforeNodeRemoved: (node: Node) => !(node instanceof Element && node.matches('.panel')) }

export const morph = (list: Element, fresh: Element): unknown => Idiomorph.morph(list, fresh, { callbacks })
