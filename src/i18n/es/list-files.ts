import type { Translations } from '../catalogue.ts'
import type { listFileTexts as portuguese } from '../pt/list-files.ts'

export const listFileTexts: Translations<typeof portuguese> = {
  'file.column.done': 'Comprado',
  'file.column.list': 'Lista',
  'file.column.template': 'Plantilla',
  'file.column.number': 'N.º de la lista',
  'file.pricesIn': 'Precios en {currency}',
  'file.empty': 'Está vacío. Elige otro archivo, o pega aquí la lista.',
  'file.tooLarge': 'Es demasiado grande: el máximo es {max} MB. Importa lista por lista.',
  'file.tooLargeToAdd': 'Es demasiado grande para añadirlo a una lista que ya existe. Impórtalo como una lista nueva.',
  'file.tooMany': 'Tiene más de {max} artículos. Importa lista por lista, o divídelo en dos.',
  'file.tooManyValues': 'Tiene más de {max} valores. Importa lista por lista.',
  'file.tooManyLists': 'Tiene más de {max} listas. Importa menos cada vez.',
  'file.tooManyUnread':
    'Más de {max} líneas o entradas no se pueden leer como artículos. Comprueba que es una lista de la compra.',
  'file.noneRead':
    'No se puede leer ninguno de los artículos. El primero es «{text}». Revisa la longitud de los nombres, las cantidades y los precios.',
  'file.noNames':
    'Ninguno de los artículos tiene nombre. Llama «nombre» a la columna o al campo que tiene los nombres.',
  'file.priceInNote': 'Este precio no se puede usar. Lo que está escrito va a la nota.',
  'file.currencyInNote': 'Este precio está en una moneda distinta de la del resto de la lista, y va a la nota.',
  'file.tooManyLines': 'Tiene más de {max} líneas. Divídelo en dos e importa uno cada vez.',
  'file.picture':
    'Es una imagen, y aquí no se puede leer lo que hay en ella. Importa la lista como texto o como hoja de cálculo.',
  'file.pdf': 'Es un PDF, y aquí no se puede leer lo que hay en él. Ábrelo, copia el texto y pégalo aquí.',
  'file.sheet':
    'Es una hoja de cálculo en un formato que aquí no se lee. Ábrela, elige «Guardar como», después «CSV», e importa ese archivo.',
  'file.document': 'Es un documento de texto con formato. Ábrelo, copia el texto y pégalo aquí.',
  'file.zip': 'Es una carpeta comprimida (ZIP). Ábrela e importa el archivo de la lista que está dentro.',
  'file.unknown': 'No es texto ni una hoja de cálculo. Importa la lista como texto, CSV o JSON.',
  'file.page': 'Es una página de Internet. Ábrela, copia el texto de la lista y pégalo aquí.',
  'file.cutOff':
    'Empieza como un archivo JSON, pero no se puede leer hasta el final: quizá llegó incompleto. Guárdalo o descárgalo otra vez.',
  'file.noLists':
    'Es un archivo JSON, pero no tiene ninguna lista de la compra. Importa uno que tenga listas o artículos.',
  'file.products': 'Son productos y recetas, y no una lista de la compra. Importa un archivo que tenga una lista.',
  'file.onlyNames':
    'Este archivo solo tiene los nombres de las listas, y no lo que hay en ellas. Copia los artículos de cada una y pégalos aquí.',
  'file.onlyNumbers':
    'Solo tiene el número del producto, y no su nombre. En Grocy, descarga mejor /api/objects/uihelper_shopping_list.',
  'file.nothing':
    'No tiene ningún artículo que se pueda leer. Escribe un artículo en cada línea, por ejemplo: 2 kg naranjas',
  'file.noName': 'Falta el nombre del artículo.',
  'file.onlyHeading': 'Es un título sin artículos debajo.',
  'file.aside': 'No es un artículo, y se quedó fuera.',
  'file.noteCut': 'La nota es demasiado larga: se guardan los primeros {max} caracteres.',
  'file.quantity': 'Esta cantidad no se puede leer. Queda 1, y lo que está escrito va a la nota.',
  'file.rounded': 'La cantidad tiene más de tres decimales y se redondeó.',
  'file.thousands': 'Puede querer decir miles o decimales. Mira si la cantidad es correcta.',
  'file.moreCells': 'Esta línea tiene más columnas que la cabecera. Mira si todo está en su sitio.',
  'file.tick': 'No se sabe si esto quiere decir que ya está comprado. Queda por comprar.',
  'file.badAisle':
    'Este pasillo se ha omitido. Cada uno necesita un id válido y un nombre único de hasta {max} caracteres.',
  'file.tooManyAisles': 'Este pasillo se ha omitido: una lista puede tener hasta {max} pasillos propios.',
  'file.badAisleOrder': 'Este orden de pasillos no es válido o está repetido, y se ha omitido.',
  'file.tooManyAisleOrders':
    'Este orden se ha omitido: una lista puede guardar el orden de los pasillos de {max} tiendas.',
  'file.unknownAisle': 'El pasillo de este artículo no está entre los importados, así que va a uno predefinido.',
  'file.part': 'El archivo solo tiene una parte de la lista: faltan los artículos más antiguos.'
}
