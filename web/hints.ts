// The two users of the line parser, hints and the offline editor. Loaded when the field gets the focus.

import './elements/quick-hints.ts'

export { showEditor } from './elements/item-editor.ts'
