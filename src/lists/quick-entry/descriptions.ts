/** Recognises text that describes an item without naming one. The words are folded, and cover all three languages. */

import { AND_WORDS, PREPOSITIONS } from './words.ts'

const inflect = (stems: string, endings: string): string[] =>
  stems.split(' ').flatMap(stem => endings.split(' ').map(ending => stem + ending))

/**
 * Words that describe the item named before them: `queijo, fatiado`. Words that are also products, such as `salada` and
 * `doce`, are left out.
 */
const DESCRIPTORS = new Set([
  ...inflect(
    'fatiad ralad rallad picad moid molid cortad cozid cocid congelad descascad pelad fumad ahumad curad temperad assad asad torrad ' +
      'laminad lonchead trocead triturad desnatad descremad semidesnatad magr gord fresc madur pequen inteir enter sec branc blanc ' +
      'vermelh roj amarel amarill pret negr tint gross grues fin biologic organic ecologic caseir casser mist maci greg grieg flameng ' +
      'picadinh picadit amassad esmagad espremid exprimid machacad majad aplastad derretid fundid amolecid ablandad peneirad ' +
      'tamizad cernid lavad limp limpi escorrid escurrid drenad enjuagad desfiad deshebrad desmenuzad desmigad demolhad remojad ' +
      'desalad dessalgad hidratad descongelad separad dividid partid rebanad filetead desossad deshuesad descarocad despepitad ' +
      'desvenad dissolvid disuelt diluid aquecid fervid hervid refogad grelhad escaldad reservad cubetead morn tibi templad ' +
      'cru crud median',
    'o a os as'
  ),
  ...(
    'integral integrais integrales natural naturais naturales grande grandes verde verdes azul azuis azules suave suaves picante ' +
    'picantes bio light zero bom boa bons boas bueno buena virgem virgen extra muito muy bem bien mais mas menos recien ' +
    'incolor fria frio quente caliente gelada cru crus medias medios ' +
    'good fresh frozen whole ground plain organic dry raw ripe small medium large big dark white black brown green yellow hard soft ' +
    'thick thin very lean low low-fat half-fat fat-free gluten-free boneless skinless virgin sparkling still ' +
    'cut torn beaten broken split shaken sifted cold warm hot lukewarm well just bone-in skin-on fine coarse ' +
    'cool smooth crunchy chunky clean paper-thin scant well-beaten store-bought homemade lengthwise lengthways crosswise'
  ).split(' ')
])
/** Matches English participles, and adverbs in all three languages, but not `seed`, `jelly` and `semente`. */
const DESCRIPTOR_ENDING = /[^e]ed$|(?:[^l]|al|ul)ly$|..[ael]mente$/

/** Words that start a remark and never a product's name: `plus extra`, `such as Gala`, `só a parte branca`. */
const REMARK_WORDS = new Set(
  (
    'plus or such about approx approximately around at in into on if like from preferably ideally optional each any either ' +
    'but not no without then see depending enough minus including which you available eg e.g ie weighing according discard keeping kept both etc zest wedges shavings size ' +
    'q.b qb ou em ao aos na so apenas somente se cerca aprox aproximadamente opcional facultativo preferencialmente quanto ' +
    'conforme caso tipo pode tamanho tamano talla su sus ' +
    'en al solo solamente si segun como preferiblemente preferentemente cantidad c/n c.n c.s c/s'
  ).split(' ')
)
/** Matches remarks that their first word does not give away: `stems removed`, `zest only`, `o sumo e a raspa`. */
const REMARK = new RegExp(
  ' (?:removed|discarded|reserved|separated|separad[oa]s?|trimmed|picked|scraped|only|intact|attached|left (?:on|whole)|is fine|will do)\\b|' +
    '^(?:[\\d/⁄ .]+-?(?:inch|cm)\\b|batid[oa]s?\\b(?! de )|ready to|only|left |room temp|more (?:to|for|as|if)|(?:um pouco|un poco|a little|a few|raspas?|ralladura)$|(?:one|two|three)-(?:half|third|quarter))|' +
    '^as (?:needed|required|necessary|desired|rodelas|tiras|fatias|lascas)|^a (?:temperatura|gusto|gosto|ferver|cubos|dados|tiras|trozos|rodajas|laminas)|' +
    '^(?:(?:o|a|el|la|the) )?(?:juice|zest|sumo|suco|raspas?|zumo|jugo|ralladura) (?:(?:and|e|y) (?:\\w+ )?(?:juice|zest|sumo|suco|raspas?|zumo|jugo|ralladura|casca|piel|rind|peel)|of(?:$| \\d| half))|' +
    '^\\(|^(?:one|two|the (?:other|rest)) (?:\\w+ly \\w+$|\\w+ed$|cut in)|^(?:full fat|leaves|pinch of)$|' +
    '^(?:skins?|bones?|shells?|tails?|leaves|stems?|stalks?|seeds|rind|peel|flesh|zest|tops|ends|whites?|yolks?|half) ' +
    '(?:on|off|in|and|\\w+ly|\\w+ed|cut|torn)\\b'
)

const isDescriptor = (word: string): boolean => DESCRIPTORS.has(word) || DESCRIPTOR_ENDING.test(word)

/**
 * Returns whether folded words only describe an item without naming one: `fatiado fino` and `fresco do dia`, but not
 * `white bread`.
 */
export const areOnlyDescriptorWords = ([first = '', second]: readonly string[]): boolean =>
  isDescriptor(first) &&
  (second === undefined ||
    isDescriptor(second) ||
    /^[\d(¼-¾]|^(?:a|an|as|o|off|out|over|up|until|through|under)$/.test(second) ||
    [PREPOSITIONS, AND_WORDS, REMARK_WORDS].some(words => words.has(second)))

/** Returns whether a folded text after a comma says how to choose or prepare an item: `roughly chopped`, `q.b.` */
export function isDescription(text: string): boolean {
  const words = text.replace(/[.*!:]+(?= |$)/g, '').split(/[ /](?=..)/)
  const [first = ''] = words
  return PREPOSITIONS.has(first) || REMARK_WORDS.has(first) || REMARK.test(text) || areOnlyDescriptorWords(words)
}
