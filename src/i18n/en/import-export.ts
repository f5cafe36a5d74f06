import type { Translations } from '../catalogue.ts'
import type { importExportTexts as pt } from '../pt/import-export.ts'

export const importExportTexts: Translations<typeof pt> = {
  'import.title': 'Import a list',
  'import.lead':
    'Paste a list, or choose a file from another app or a spreadsheet. You see a preview before anything is imported.',
  'import.text': 'Text of the list',
  'import.file': 'Or a file',
  'import.hint': 'Text, CSV, Excel (xlsx), Markdown or JSON, up to {max} MB.',
  'import.look': 'Preview',
  'import.correct': 'Correct the text or choose another file',
  'import.found': { one: 'One list,', other: '{count} lists,' },
  'import.items': { one: 'with {count} item.', other: 'with {count} items.' },
  'import.template': 'template',
  'import.nameless': 'List without a name',
  'import.line': 'Line {line}:',
  'import.unread': {
    one: '{count} line was not understood and is left out',
    other: '{count} lines were not understood and are left out'
  },
  'import.doubts': { one: '{count} line to check', other: '{count} lines to check' },
  'import.decimal.point': 'Read numbers with a decimal point: 1.500 is one and a half',
  'import.decimal.comma': 'Read numbers with a decimal comma: 1,500 is one and a half',
  'import.make': 'Import',
  'import.to': 'Import into',
  'import.to.new': { one: 'A new list', other: '{count} new lists' },
  'import.to.hint': 'If an item is already on the list you choose, the quantities are added together.',
  'import.name.hint': 'Only for a new list.',
  'import.noTarget': 'That list no longer exists, or you cannot change it. Choose another.',
  'import.again': 'What you sent was not kept. Paste the text again, or choose the file again.',
  'import.nothing': 'Paste the text of a list or choose a file.',
  'import.busy': 'Many files are arriving. Wait a few seconds and try again.',
  'import.columns': 'Columns',
  'import.columns.of': 'Columns of table {number}',
  'import.columns.hint':
    'To read a column differently, open it and choose. For items side by side, choose “Item” for each of their columns.',
  'import.result': 'What will be imported',
  'import.column': 'Column {number}',
  'import.column.choose': 'Read “{name}” as',
  'import.role.name': 'Item',
  'import.role.quantity': 'Quantity',
  'import.role.unit': 'Unit',
  'import.role.shop': 'Shop',
  'import.role.aisle': 'Aisle',
  'import.role.price': 'Price',
  'import.role.unitPrice': 'Price per kg, l or piece',
  'import.role.total': 'Line total',
  'import.role.done': 'Bought',
  'import.role.note': 'Note',
  'import.role.list': 'List name',
  'import.role.nothing': 'Left out',
  'doubt.js.label': 'This heading is not one of your shops, so it goes into the notes of its items.',
  'doubt.js.newShop': 'This heading is not one of your shops, but it was read as a shop.',
  'doubt.js.mayBeHeading': 'This was read as an item, but it may be a title or a heading.',
  'doubt.js.severalItems': 'This was read as one item. If it is several, put each on its own line.',
  'import.layout': 'It is not clear what the columns of this table hold. Check the items.',
  'import.total': 'This was read as an item, but it may be a total.',
  'import.header': 'It was read as column headings, not as an item.',
  'import.heading': 'It was read as a heading, and goes into the note of the items below it.',
  'import.quote':
    'Quotation marks join several lines into one item. If you didn’t mean that, delete them from the text.',
  'import.aisle': 'This category is not a known aisle. It goes into the note of each item that has it.',
  'import.price.otherUnit': 'The price is for a different unit from the item’s, and goes into the note.',
  'import.price.ofAmount':
    'Here and in similar lines, the price was read as that of the whole weight or volume. If it is per kg or litre, change the column.',
  'import.price.perUnit':
    'Here and in similar lines, the price was read as that of one kg or litre. If it is for the whole amount, change the column to “Price”.',
  'import.otherCurrency':
    'The file’s prices are in {currency}, and that list’s are in another currency. Import into a new list, or change the currency in the list’s options.',
  'import.severalCurrencies':
    'The file has prices in several currencies, and a list has only one. Import into new lists.',
  'import.workbook.tooManySheets':
    'It has more than {max} sheets. Copy those that you want into a new file, and import that.',
  'import.workbook.tooLarge':
    'Unpacked, it is larger than {max} MB. Save the sheet with the list as CSV, and import that file.',
  'import.workbook.largeSheets':
    'Unpacked, it has too much data for so many sheets. Copy those that you want into a new file, and import that.',
  'import.workbook.tooMuchText': 'Its cells have more than {max} MB of text. Split it in two.',
  'import.workbook.tooManyFormats':
    'It uses more than {max} number formats. Save the sheet with the list as CSV, and import that file.',
  'import.workbook.nothingVisible':
    'No items were found in its visible cells. Hidden rows, columns and sheets are left out, and only the first {max} columns are read. Unhide the list, or copy it into a new file.',
  'import.tooSlow': 'Reading it took too long. Split it in two, or copy just the list into a new file.',
  'import.tooComplex': 'It is too complex to read here. Split it in two, or copy just the list into a new file.',
  'import.sheets': 'Notes on the sheets',
  'import.sheet.hidden': 'This sheet is hidden, and is left out.',
  'import.sheet.hiddenRows': {
    one: 'Row {list} is hidden or filtered out, and is left out.',
    other: '{count} rows are hidden or filtered out, and are left out: {list}'
  },
  'import.sheet.hiddenColumns': {
    one: 'Column {list} is hidden, and is left out.',
    other: '{count} columns are hidden, and are left out: {list}'
  },
  'import.sheet.farColumns': 'The columns after {list} are left out.',
  'import.sheet.mergedRows': {
    one: 'Row {list} repeats the value of a merged cell. Check that no quantity or price counts twice.',
    other: 'Rows {list} repeat the value of a merged cell. Check that no quantity or price counts twice.'
  },
  'flash.imported': { one: 'Imported “{name}”.', other: 'Imported {count} lists.' },
  'flash.importedInto': { one: 'Imported {count} item into “{name}”.', other: 'Imported {count} items into “{name}”.' },
  'flash.importUndone': {
    one: 'The imported list was deleted. You can restore it below.',
    other: 'The {count} imported lists were deleted. You can restore them below.'
  },
  'export.title': 'Import and export',
  'export.one': 'Save as a file',
  'export.formats': 'For Excel, as text or as JSON',
  'export.all': 'Save all as a file',
  'export.csv': 'CSV for Excel (.csv)',
  'export.json': 'JSON (.json)',
  'export.md': 'Markdown text (.md)',
  'export.column.currency': 'Currency',
  'export.hint': 'To turn the file back into lists, use “Import a list”.',
  'export.tooMany': 'There are more than {max} items, too many for one file. Save one list at a time, in its options.'
}
