import type { Translations } from '../catalogue.ts'
import type { importExportTexts as pt } from '../pt/import-export.ts'

export const importExportTexts: Translations<typeof pt> = {
  'import.title': 'Bring lists along',
  'import.lead':
    'Paste a list, or choose a file from another app or a spreadsheet. You see what it becomes before anything is made.',
  'import.text': 'Text of the list',
  'import.file': 'Or a file',
  'import.hint': 'Text, CSV, Excel (xlsx), Markdown or JSON, up to {max} MB.',
  'import.look': 'See what it becomes',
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
  'import.make': { one: 'Create the list', other: 'Create the {count} lists' },
  'import.again': 'What you sent was not kept. Paste the text again, or choose the file again.',
  'import.nothing': 'Paste the text of a list or choose a file.',
  'import.busy': 'Many files are arriving. Wait a few seconds and try again.',
  'flash.imported': { one: '“{name}” is here.', other: '{count} lists are here.' },
  'flash.importUndone': {
    one: 'The list that you had brought was deleted. You can restore it below.',
    other: 'The {count} lists that you had brought were deleted. You can restore them below.'
  },
  'export.title': 'Bring lists, take them along',
  'export.one': 'Save as a file',
  'export.all': 'Save all as a file',
  'export.csv': 'Excel',
  'export.json': 'JSON',
  'export.md': 'Text',
  'export.hint': 'The file becomes a list again under “Bring lists along”.',
  'export.tooMany': 'There are more than {max} items, too many for one file. Save one list at a time, in its options.'
}
