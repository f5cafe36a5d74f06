import type { Translations } from '../catalogue.ts'
import type { listFileTexts as portuguese } from '../pt/list-files.ts'

export const listFileTexts: Translations<typeof portuguese> = {
  'file.column.done': 'Bought',
  'file.column.list': 'List',
  'file.column.template': 'Template',
  'file.column.number': 'List no.',
  'file.pricesIn': 'Prices in {currency}',
  'file.empty': 'It is empty. Choose another file, or paste the list here.',
  'file.tooLarge': 'It is too large: the limit is {max} MB. Import it list by list.',
  'file.tooLargeToAdd': 'It is too large to add to an existing list. Import it as a new list.',
  'file.tooMany': 'It has more than {max} items. Import it list by list, or split it in two.',
  'file.tooManyValues': 'It has more than {max} values. Import it list by list.',
  'file.tooManyLists': 'It has more than {max} lists. Import fewer at a time.',
  'file.tooManyUnread':
    'More than {max} of its lines or entries cannot be read as items. Check that it is a shopping list.',
  'file.noneRead':
    'None of its items can be read. The first is “{text}”. Check the lengths of the names, the quantities and the prices.',
  'file.noNames': 'None of its items has a name. Call the column or the field with the names “name”.',
  'file.priceInNote': 'This price cannot be used. What is written goes into the note.',
  'file.currencyInNote': 'This price is in a different currency from the rest of the list, and goes into the note.',
  'file.tooManyLines': 'It has more than {max} lines. Split it in two and import one at a time.',
  'file.picture':
    'It is a picture, and what is in it cannot be read here. Import the list as text or as a spreadsheet.',
  'file.pdf': 'It is a PDF, and what is in it cannot be read here. Open it, copy the text and paste it here.',
  'file.sheet':
    'It is a spreadsheet of a kind that cannot be read here. Open it, choose “Save as”, then “CSV”, and import that file.',
  'file.document': 'It is a document with formatted text. Open it, copy the text and paste it here.',
  'file.zip': 'It is a compressed folder (ZIP). Open it and import the file with the list that is inside.',
  'file.unknown': 'It is neither text nor a spreadsheet. Import the list as text, CSV or JSON.',
  'file.page': 'It is a web page. Open it, copy the text of the list and paste it here.',
  'file.cutOff':
    'It begins as a JSON file, but cannot be read to its end: perhaps it arrived incomplete. Save or download it again.',
  'file.noLists': 'It is a JSON file, but has no shopping list in it. Import one that has lists or items.',
  'file.products': 'These are products and recipes, not a shopping list. Import a file that has a list.',
  'file.onlyNames':
    'This file has only the names of the lists, and not what is on them. Copy the items of each and paste them here.',
  'file.onlyNumbers':
    'It has only the product’s number, and not its name. In Grocy, download /api/objects/uihelper_shopping_list instead.',
  'file.nothing': 'It has no item that can be read. Write one item a line, for example: 2 kg oranges',
  'file.noName': 'The item’s name is missing.',
  'file.onlyHeading': 'It is a heading with no items below it.',
  'file.aside': 'It is not an item, and was left out.',
  'file.noteCut': 'The note is too long: its first {max} characters were kept.',
  'file.quantity': 'This quantity cannot be read. It becomes 1, and what is written goes into the note.',
  'file.rounded': 'The quantity has more than three decimals and was rounded.',
  'file.thousands': 'This may mean thousands or decimals. Check that the quantity is right.',
  'file.moreCells': 'This line has more columns than the header. Check that everything is in its place.',
  'file.tick': 'It is not clear whether this means that it was bought. It is still to buy.',
  'file.badAisle':
    'This aisle was left out. Each needs a valid id and a name of up to {max} characters that no other has.',
  'file.tooManyAisles': 'This aisle was left out: a list may have {max} aisles of its own.',
  'file.badAisleOrder': 'This order of aisles is invalid or repeated, and was left out.',
  'file.tooManyAisleOrders': 'This order was left out: a list may have an order of aisles for {max} shops.',
  'file.unknownAisle': 'This item’s aisle is not among the imported ones, so it goes into a standard aisle.',
  'file.part': 'The file has only a part of the list: its oldest items are missing.'
}
