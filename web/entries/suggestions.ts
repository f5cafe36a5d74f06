// On the page of what is usually bought, beside app.ts. Without it the button does the same, and does not say how much.

import '../elements/marked-count.ts'
