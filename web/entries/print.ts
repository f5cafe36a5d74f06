// Loaded on the pages for printing a list and for sharing it as text.

import '../elements/print-page.ts'
import '../elements/share-text.ts'
