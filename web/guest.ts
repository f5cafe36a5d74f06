// On the page of a guest's link, which works without it.

import './elements/guest-list.ts'
