import { foldCaseAndAccents } from '../../../shared/text.ts'
import { CURRENCY_SIGNS } from '../../prices/currency.ts'
import { isCurrencyCode } from '../../prices/locale-currency.ts'
import { MAX_IMPORT_VALUE_LENGTH } from './collector.ts'

/** Recognises the members of imported JSON objects by their names, in the three languages and any spelling style. */

export type JsonObject = Record<string, unknown>

export const isJsonObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
export const filterJsonObjects = (value: unknown): JsonObject[] =>
  Array.isArray(value) ? value.filter(isJsonObject) : []

/**
 * The names of the members with each meaning, folded and without separators or linking words. If an object has several,
 * the first of this table wins.
 */
const MEMBER_NAMES = {
  name:
    'name nome nombre itemname productname nomeproduto nomeitem nomeartigo nombreproducto nombrearticulo ingredientname ' +
    'displayname item product produto producto artigo articulo article ingredient ingrediente food alimento title titulo ' +
    'summary text texto content',
  /** Names an item that has no `name`. The Flask application and our account export do so. */
  type: 'type tipo display',
  /** Names an item that has no `name`, and is a note otherwise. */
  description: 'description descricao descripcion designacao desc',
  /** Names an item that has no `name`, and is a category otherwise. */
  label: 'label etiqueta rotulo',
  quantity: 'quantity quantidade cantidad qty qtd qtde qtdade qt qte qnt qtty quant cant amount count pieces pcs',
  /** A quantity if it is a number, and otherwise a unit. */
  units: 'units unidades uds',
  unit: 'unit unidade unidad unidademedida unidadmedida unitmeasure measurementunit uom measure medida un unid und ud',
  shop: 'shop local store loja tienda supermarket supermercado mercado market retailer vendor where onde donde comercio lugar estabelecimento',
  aisle: 'aisle corredor pasillo',
  category: 'category categoria section seccao secao seccion department departamento dept setor sector group grupo',
  note: 'note notes nota notas obs observacao observacoes observacion observaciones comment comments comentario comentarios memo details detalhes detalles specification',
  brand: 'brand marca',
  size: 'size tamanho tamano weight peso',
  done:
    'done checked complete completed bought purchased ticked crossed crossedoff checkedoff check got gotit picked incart inbasket ' +
    'comprado comprada feito concluido concluida marcado completo riscado pego nocarrinho nocesto hecho completado tachado listo encarrito',
  doneAt: 'doneat completedat checkedat purchasedat boughtat compradoem',
  open: 'needed tobuy pending pendente pendiente porcomprar',
  status: 'status state estado situacao',
  price:
    'price unitprice priceperunit priceeach preco precounitario precio preciounitario valorunitario cost custo coste costo valor',
  pricePer: 'priceper',
  total: 'total totalprice totalcost linetotal subtotal precototal valortotal preciototal importe',
  currency: 'currency currencycode moeda moneda divisa',
  /** The text of a Google Keep note without checkboxes. */
  noteText: 'textcontent',
  listName: 'listname nomelista nombrelista',
  items:
    'items itens products produtos productos artigos articulos articles ingredients ingredientes groceries compras compra ' +
    'shoppinglist grocerylist shopping listacompras listacompra list lista listcontent listitems shoppingitems groceryitems ' +
    'shoppinglistitems checklist checkitems entries todos tasks tarefas tareas elementos cart carrinho carrito basket purchase comprar',
  lists: 'lists listas shoppinglists grocerylists',
  shops: 'shops stores lojas tiendas supermarkets supermercados mercados',
  categories:
    'aisles corredores pasillos categories categorias sections seccoes secoes secciones departments departamentos setores groups grupos',
  /** Holds ticked items. */
  doneItems: 'comprados completeditems checkeditems recently',
  /** Holds the payload of an API response. */
  envelope: 'data dados datos result results response serviceresponse value records',
  /** Holds named things that are not to be bought. */
  unrelated:
    'recipes receitas recetas meals labels tags users members sharees attachments annotations history historico historial ' +
    'removed deleted archived errors warnings unread doubts links meta metadata pagination settings'
} as const

export type JsonMemberKind = keyof typeof MEMBER_NAMES

const MEMBERS_BY_NAME = new Map(
  Object.entries(MEMBER_NAMES).flatMap(([kind, names]) =>
    names.split(' ').map((name, rank) => [name, { kind: kind as JsonMemberKind, rank }] as const)
  )
)
const LINKING_WORDS = new Set('is has de do da del la of'.split(' '))
/** Words that qualify a member without changing its meaning: `estimated_price`, `Nome do mercado`. */
const QUALIFIERS = new Set(
  (
    'item product name nome nombre produto producto artigo articulo my minha mi weekly semanal estimated est estimado ' +
    'estimada approx aproximado max maximo expected previsto average medio preferred preferida preferido default ' +
    'needed necessaria necesaria desejada eur usd gbp brl ja ya foi already'
  ).split(' ')
)
const MAX_NAME_LENGTH = 60

function findMember(key: string): { kind: JsonMemberKind; rank: number } | undefined {
  const words = foldCaseAndAccents(key.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'))
    .split(/[^a-z0-9]+/)
    .filter(word => word !== '' && !LINKING_WORDS.has(word))
  const exact = MEMBERS_BY_NAME.get(words.join(''))
  if (exact) return exact
  const core = words.filter(word => !QUALIFIERS.has(word))
  const qualified = MEMBERS_BY_NAME.get(core.join(''))
  // Any `…_section` is a category.
  const last = MEMBERS_BY_NAME.get(core.at(-1) ?? '')
  const found = qualified ?? (last?.kind === 'category' ? last : undefined)
  return found && { kind: found.kind, rank: MEMBERS_BY_NAME.size }
}

/** Items repeat the same few names. */
const cachedMembers = new Map<string, ReturnType<typeof findMember>>()
const MAX_CACHED_MEMBERS = 1000

function findCachedMember(key: string): ReturnType<typeof findMember> {
  if (key.length > MAX_NAME_LENGTH) return undefined
  if (cachedMembers.size >= MAX_CACHED_MEMBERS) cachedMembers.clear()
  if (!cachedMembers.has(key)) cachedMembers.set(key, findMember(key))
  return cachedMembers.get(key)
}

export const findJsonMemberKind = (key: string): JsonMemberKind | undefined => findCachedMember(key)?.kind

export type JsonMembers = Partial<Record<JsonMemberKind, unknown>>

/** Returns an object's recognised members by their meaning. Null and empty strings count as missing. */
export function pickJsonMembers(object: JsonObject): JsonMembers {
  const members: JsonMembers = {}
  const ranks: Partial<Record<JsonMemberKind, number>> = {}
  for (const [key, value] of Object.entries(object)) {
    const member = value === null || value === '' ? undefined : findCachedMember(key)
    if (!member || member.rank >= (ranks[member.kind] ?? Number.POSITIVE_INFINITY)) continue
    members[member.kind] = value
    ranks[member.kind] = member.rank
  }
  return members
}

/** Returns a string or number as text, the name of an object, and the strings of an array. Empty for anything else. */
export function jsonValueToText(value: unknown): string {
  const text = isJsonObject(value)
    ? pickJsonMembers(value).name
    : Array.isArray(value)
      ? value.filter(element => typeof element === 'string').join(', ')
      : value
  return typeof text === 'string' || typeof text === 'number' ? String(text).slice(0, MAX_IMPORT_VALUE_LENGTH) : ''
}

/** Returns a currency's sign or upper-case code; empty if the value is neither. */
export function parseJsonCurrency(value: unknown): string {
  const text = jsonValueToText(value).trim()
  return [text, text.toUpperCase()].find(form => CURRENCY_SIGNS.includes(form) || isCurrencyCode(form)) ?? ''
}
