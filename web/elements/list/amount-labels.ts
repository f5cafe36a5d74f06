// Lets the rows that scripts draw say `2 cans` and `+ ⅓ cup`. Until this has loaded, they show units and notes as they are stored.

import { inflectUnit } from '../../../src/model/amounts/quantity.ts'
import { formatRowNote } from '../../../src/model/row/columns.ts'

const changes = document.querySelector('item-list')?.changes
if (changes) changes.labels = { inflectUnit, formatRowNote }
