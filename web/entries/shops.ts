// Loaded with app.ts on the page of shops and aisles. Without it, everything still works with buttons.

import '../elements/pages/ordered-list.ts'
