import type { Translations } from '../catalogue.ts'
import type { importExportTexts as pt } from '../pt/import-export.ts'

export const importExportTexts: Translations<typeof pt> = {
  'import.title': 'Traer listas',
  'import.lead':
    'Pega una lista, o elige un archivo de otra aplicación o de una hoja de cálculo. Antes de crear nada, ves cómo queda.',
  'import.text': 'Texto de la lista',
  'import.file': 'O un archivo',
  'import.hint': 'Texto, CSV, Excel (xlsx), Markdown o JSON, hasta {max} MB.',
  'import.look': 'Ver cómo queda',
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
  'import.make': { one: 'Crear la lista', other: 'Crear las {count} listas' },
  'import.again': 'Lo que has enviado no se ha guardado. Pega el texto otra vez, o elige otra vez el archivo.',
  'import.nothing': 'Pega el texto de una lista o elige un archivo.',
  'import.busy': 'Están llegando muchos archivos. Espera unos segundos e inténtalo otra vez.',
  'flash.imported': { one: '«{name}» está aquí.', other: '{count} listas están aquí.' },
  'flash.importUndone': {
    one: 'La lista que habías traído se ha borrado. Puedes recuperarla abajo.',
    other: 'Las {count} listas que habías traído se han borrado. Puedes recuperarlas abajo.'
  },
  'export.title': 'Traer y llevar listas',
  'export.one': 'Guardar en un archivo',
  'export.all': 'Guardar todas en un archivo',
  'export.csv': 'Excel',
  'export.json': 'JSON',
  'export.md': 'Texto',
  'export.hint': 'El archivo vuelve a ser una lista en «Traer listas».',
  'export.tooMany':
    'Son más de {max} artículos, demasiados para un archivo. Guarda lista a lista, en las opciones de cada una.'
}
