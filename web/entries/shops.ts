// Loaded with app.ts on the shop pages. Without it, everything still works with buttons.

import '../elements/pages/ordered-list.ts'
