// Loaded on the pages for printing a list and for sharing it as text.

import '../elements/pages/print-page.ts'
import '../elements/pages/share-text.ts'
