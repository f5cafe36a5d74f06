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
  'flash.imported': { one: 'Imported “{name}”.', other: 'Imported {count} lists.' },
  'flash.importedInto': { one: 'Imported {count} item into “{name}”.', other: 'Imported {count} items into “{name}”.' },
  'flash.importUndone': {
    one: 'The imported list was deleted. You can restore it below.',
    other: 'The {count} imported lists were deleted. You can restore them below.'
  },
  'export.title': 'Import and export',
  'export.one': 'Save as a file',
  'export.all': 'Save all as a file',
  'export.csv': 'CSV for Excel (.csv)',
  'export.json': 'JSON (.json)',
  'export.md': 'Markdown text (.md)',
  'export.hint': 'To turn the file back into lists, use “Import a list”.',
  'export.tooMany': 'There are more than {max} items, too many for one file. Save one list at a time, in its options.'
}
