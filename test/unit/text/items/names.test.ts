import { test } from 'node:test'
import { assertEachQuickEntryParsesTo, assertQuickEntryParsesTo } from '../entry-helpers.ts'

test('quotes delimit the name, and emphasis markers are stripped', () => {
  assertEachQuickEntryParsesTo({
    '2 “19 Crimes”': '2|19 Crimes',
    '„7 vidas“ x2': '2|7 vidas',
    '"7 vidas": 2': '2|7 vidas',
    '*Leite*: 2 L': '2 l|Leite',
    '**2 kg** batatas': '2 kg|batatas',
    '_leite_ x2': '2|leite',
    '*_2 kg batatas_*': '2 kg|batatas',
    '- **Leite** 2 L': '2 l|Leite',
    '`leite`': '|leite',
    '* 2 kg laranjas': '2 kg|laranjas',
    '"3 Marias" 2 kg': '2 kg|3 Marias'
  })
})

const ambiguousNames = (
  'missa 10:30|missa 10:30 h|lixa 40 - 60|pizza - 4 queijos|jogo: 7 vidas|vinho: 2019|vinho – 2019|whisky - 12 anos|código: 007|2027 - agenda|' +
  'coca-cola|meio-gordo|a_b_c|2*3*4|*leite|snake_case|http://example.pt/a?b=2|vitamina: A|5* hotel *|: 2' +
  '|' +
  '1.000 guardanapos|1,000 napkins|1.500x leite|leite x1.500|leite (1.000)|1.500 pacotes de massa|massa (1.500 pacotes)|12.500 g arroz|' +
  '10.000 leite|1.000 dúzias de ovos|2.250 lbs potatoes|1.000.000 g sal|1.000G pen|12: leite|18:|' +
  '7up|7 Up|leite 0%|omega 3|WD-40|pilhas AA|vitamina B12|100% sumo|100 % sumo|coca-cola zero 33cl|' +
  '2 em 1 champô|3 in 1 oil|2 en 1 champú|5 estrelas|5 stars|ana@example.pt|escrever a ana@example.pt|@|leite @|@ @|' +
  '4x4|10 x 15 fotos|foto 10 x 15|10x15 fotos|Windows x64|BMW X5|5G router|router 5G|pen 64G|cartão 4G|3M fita|3 M fita|' +
  'azeite - 3,99|azeite: 3.99|maçãs +/- 1 kg|arroz (2 ou 3)|batatas 2 a 3 kg|champô (2 em 1)|30 cm régua|60 W lâmpada|12 anos whisky|saco de 5 kg|bilha de 13kg|água 6 x 1,5 l|água 6x 1L|2 kg|3x|½|12|2 l|007 DVD|' +
  '2027 agenda|vinho (2019)|whisky (12 anos)|1,2,3 leite|1e3 leite|0 leite|0,0 cerveja|10000 leite|-2 leite|1,2345 kg pão|' +
  '24/12 ceia|1º prémio|3-em-1|vale de 50 €|gram flour|meias|meia elástica|quatro queijos|dozen|de|H&M|C++|' +
  'omega 3|Fraldas 4|farinha 55|leite fase 2|bolo para 4|um quarto de queijo|Dos Equis|três quartos de queijo|six pack|cinco estrelas|buy|leite @ 1.99|um pouco de salsa|a/b|uma caixa|caixa de ovos|pacotes de massa|a box|<b>pão</b>|"Pão" integral|televisão 32"|🥚🥚|牛奶|#leite|leite @,|2|1 2 3 champô'
).split('|')

test('an ambiguous line is kept whole as the name', () => {
  assertEachQuickEntryParsesTo(Object.fromEntries(ambiguousNames.map(name => [name, `|${name}`])))
})

test('a product name that starts with a unit word is not split into unit and name', () => {
  for (const name of [
    'sacos de lixo',
    'barras de cereais',
    'molho de tomate',
    'can opener',
    'bottle caps',
    'rolos de primavera'
  ]) {
    assertQuickEntryParsesTo(`2 ${name}`, `2|${name}`)
  }
})
