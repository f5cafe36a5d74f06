// Only the page of regulars of release 1.1 loads this, as `usual.js`. It shows a count on that page's Add button.

import '../elements/tiles/marked-count.ts'
