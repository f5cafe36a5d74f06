// Loaded on the page of an item's pictures.

import '../elements/editor/picture-form.ts'
