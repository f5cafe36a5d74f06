// The − and + buttons of the form for a new item. Only that page fetches them.

import '../elements/editor/quantity-stepper.ts'
