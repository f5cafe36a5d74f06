// Loaded with app.ts on the shop pages. Without it, everything still works with buttons.

import '../elements/ordered-list.ts'
