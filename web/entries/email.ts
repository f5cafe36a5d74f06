// Loaded with app.ts on pages that ask for a new e-mail address. Without it the server shows the same typo prompt, and
// passwords must be entered again.

import '../elements/pages/email-typo-prompt.ts'
