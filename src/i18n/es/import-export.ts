import type { Translations } from '../catalogue.ts'
import type { importExportTexts as pt } from '../pt/import-export.ts'

export const importExportTexts: Translations<typeof pt> = {
  'import.title': 'Importar una lista',
  'import.lead':
    'Pega una lista, o elige un archivo de otra aplicación o de una hoja de cálculo. Antes de importar, verás cómo queda.',
  'import.text': 'Texto de la lista',
  'import.file': 'O un archivo',
  'import.hint': 'Texto, CSV, Excel (xlsx), Markdown o JSON, hasta {max} MB.',
  'import.look': 'Vista previa',
  'import.correct': 'Corregir el texto o elegir otro archivo',
  'import.found': { one: 'Una lista,', other: '{count} listas,' },
  'import.items': { one: 'con {count} artículo.', other: 'con {count} artículos.' },
  'import.template': 'plantilla',
  'import.nameless': 'Lista sin nombre',
  'import.line': 'Línea {line}:',
  'import.unread': {
    one: '{count} línea que no se ha entendido y queda fuera',
    other: '{count} líneas que no se han entendido y quedan fuera'
  },
  'import.doubts': { one: '{count} línea por comprobar', other: '{count} líneas por comprobar' },
  'import.decimal.point': 'Leer los números con punto decimal: 1.500 es uno y medio',
  'import.decimal.comma': 'Leer los números con coma decimal: 1,500 es uno y medio',
  'import.make': 'Importar',
  'import.to': 'Importar a',
  'import.to.new': { one: 'Una lista nueva', other: '{count} listas nuevas' },
  'import.to.hint': 'Si un artículo ya está en la lista que elijas, se suman las cantidades.',
  'import.name.hint': 'Solo para una lista nueva.',
  'import.noTarget': 'Esa lista ya no existe, o no puedes modificarla. Elige otra.',
  'import.again': 'Lo que has enviado no se ha guardado. Pega el texto otra vez, o elige otra vez el archivo.',
  'import.nothing': 'Pega el texto de una lista o elige un archivo.',
  'import.busy': 'Están llegando muchos archivos. Espera unos segundos e inténtalo otra vez.',
  'flash.imported': { one: 'Lista «{name}» importada.', other: '{count} listas importadas.' },
  'flash.importedInto': {
    one: '{count} artículo importado a «{name}».',
    other: '{count} artículos importados a «{name}».'
  },
  'flash.importUndone': {
    one: 'La lista importada se ha borrado. Puedes recuperarla abajo.',
    other: 'Las {count} listas importadas se han borrado. Puedes recuperarlas abajo.'
  },
  'export.title': 'Importar y exportar',
  'export.one': 'Guardar en un archivo',
  'export.all': 'Guardar todas en un archivo',
  'export.csv': 'CSV para Excel (.csv)',
  'export.json': 'JSON (.json)',
  'export.md': 'Texto Markdown (.md)',
  'export.hint': 'Para recuperar las listas del archivo, usa «Importar una lista».',
  'export.tooMany':
    'Son más de {max} artículos, demasiados para un archivo. Guarda lista a lista, en las opciones de cada una.'
}
