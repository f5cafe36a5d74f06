// Loaded with app.ts on the suggestions page. Without it the Add button works the same, but shows no count.

import '../elements/marked-count.ts'
