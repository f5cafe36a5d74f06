// On the pages that ask for a new email, beside app.ts. Without this file the server asks the same, and passwords are typed again.

import '../elements/email-typo-prompt.ts'
