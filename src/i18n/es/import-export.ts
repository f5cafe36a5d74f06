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
  'import.columns': 'Columnas',
  'import.columns.of': 'Columnas de la tabla {number}',
  'import.columns.hint':
    'Para leer una columna de otra manera, ábrela y elige. Si hay artículos uno al lado de otro, elige «Artículo» en cada una de sus columnas.',
  'import.result': 'Lo que se va a importar',
  'import.column': 'Columna {number}',
  'import.column.choose': 'Leer «{name}» como',
  'import.role.name': 'Artículo',
  'import.role.quantity': 'Cantidad',
  'import.role.unit': 'Unidad',
  'import.role.shop': 'Tienda',
  'import.role.aisle': 'Pasillo',
  'import.role.price': 'Precio',
  'import.role.unitPrice': 'Precio por kg, l o unidad',
  'import.role.total': 'Total de la línea',
  'import.role.done': 'Comprado',
  'import.role.note': 'Nota',
  'import.role.list': 'Nombre de la lista',
  'import.role.nothing': 'Se deja fuera',
  'doubt.js.label': 'Este título no es una de tus tiendas, así que va a la nota de sus artículos.',
  'doubt.js.newShop': 'Este título no es una de tus tiendas, pero se ha leído como tienda.',
  'doubt.js.mayBeHeading': 'Se ha leído como un artículo, pero puede ser un título.',
  'doubt.js.severalItems': 'Se ha leído como un solo artículo. Si son varios, escribe uno por línea.',
  'import.layout': 'No está claro qué contiene cada columna de esta tabla. Revisa los artículos.',
  'import.total': 'Se ha leído como un artículo, pero puede ser un total.',
  'import.header': 'Se ha leído como los títulos de las columnas, y no como un artículo.',
  'import.heading': 'Se ha leído como un título, y va a la nota de los artículos de debajo.',
  'import.quote':
    'Unas comillas unen varias líneas en un solo artículo. Si no es lo que quieres, bórralas en el texto.',
  'import.aisle': 'Esta categoría no es un pasillo conocido. Va a la nota de cada artículo que la tiene.',
  'import.price.otherUnit': 'El precio es de una unidad distinta de la del artículo, y va a la nota.',
  'import.price.ofAmount':
    'Aquí y en las líneas parecidas, el precio se ha leído como el de todo el peso o volumen. Si es por kg o litro, cambia la columna.',
  'import.price.perUnit':
    'Aquí y en las líneas parecidas, el precio se ha leído como el de un kg o litro. Si es el de toda la cantidad, cambia la columna a «Precio».',
  'import.otherCurrency':
    'Los precios del archivo están en {currency}, y los de esa lista en otra moneda. Importa a una lista nueva, o cambia la moneda en las opciones de la lista.',
  'import.severalCurrencies':
    'El archivo tiene precios en varias monedas, y una lista solo tiene una. Importa a listas nuevas.',
  'import.workbook.tooManySheets': 'Tiene más de {max} hojas. Copia las que quieras a un archivo nuevo e importa ese.',
  'import.workbook.tooLarge':
    'Descomprimido, ocupa más de {max} MB. Guarda la hoja de la lista como CSV e importa ese archivo.',
  'import.workbook.largeSheets':
    'Descomprimido, tiene demasiados datos para tantas hojas. Copia las que quieras a un archivo nuevo e importa ese.',
  'import.workbook.tooMuchText': 'Sus celdas tienen más de {max} MB de texto. Divídelo en dos.',
  'import.workbook.tooManyFormats':
    'Usa más de {max} formatos de número. Guarda la hoja de la lista como CSV e importa ese archivo.',
  'import.workbook.nothingVisible':
    'No se han encontrado artículos en las celdas visibles. Las filas, columnas y hojas ocultas quedan fuera, y solo se leen las primeras {max} columnas. Haz visible la lista o cópiala a un archivo nuevo.',
  'import.tooSlow': 'Se ha tardado demasiado en leerlo. Divídelo en dos o copia solo la lista a un archivo nuevo.',
  'import.tooComplex':
    'Es demasiado complejo para leerlo aquí. Divídelo en dos o copia solo la lista a un archivo nuevo.',
  'import.sheets': 'Notas sobre las hojas',
  'import.sheet.hidden': 'Esta hoja está oculta y queda fuera.',
  'import.sheet.hiddenRows': {
    one: 'La fila {list} está oculta o filtrada y queda fuera.',
    other: '{count} filas están ocultas o filtradas y quedan fuera: {list}'
  },
  'import.sheet.hiddenColumns': {
    one: 'La columna {list} está oculta y queda fuera.',
    other: '{count} columnas están ocultas y quedan fuera: {list}'
  },
  'import.sheet.farColumns': 'Las columnas posteriores a la {list} quedan fuera.',
  'import.sheet.mergedRows': {
    one: 'La fila {list} repite el valor de una celda combinada. Comprueba que ninguna cantidad ni precio cuente dos veces.',
    other:
      'Las filas {list} repiten el valor de una celda combinada. Comprueba que ninguna cantidad ni precio cuente dos veces.'
  },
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
  'export.formats': 'Para Excel, como texto o en JSON',
  'export.all': 'Guardar todas en un archivo',
  'export.csv': 'CSV para Excel (.csv)',
  'export.json': 'JSON (.json)',
  'export.md': 'Texto Markdown (.md)',
  'export.column.currency': 'Moneda',
  'export.hint': 'Para recuperar las listas del archivo, usa «Importar una lista».',
  'export.tooMany':
    'Son más de {max} artículos, demasiados para un archivo. Guarda lista a lista, en las opciones de cada una.'
}
