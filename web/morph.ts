// What the list becomes like the server's with: wanted after the first tap only, so fetched when the page is there.

import { Idiomorph } from 'idiomorph'

/** Keeps the panel under a row, which the server knows nothing of. */
const callbacks = { beforeNodeRemoved: (node: Node) => !(node instanceof Element && node.matches('.panel')) }

export const morph = (list: Element, fresh: Element): unknown => Idiomorph.morph(list, fresh, { callbacks })
