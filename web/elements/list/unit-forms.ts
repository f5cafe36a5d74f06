// Lets the rows that scripts draw say `2 cans`. Until this has loaded, they show a unit as it is stored.

import { inflectUnit } from '../../../src/model/amounts/quantity.ts'

const changes = document.querySelector('item-list')?.changes
if (changes) changes.inflectUnit = inflectUnit
