import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assertEachQuickEntryParsesTo, parseQuickEntryOrFail } from '../entry-helpers.ts'

test('reads a unit whose accents are separate characters', () => {
  assertEachQuickEntryParsesTo({
    ['meia dúzia de ovos'.normalize('NFD')]: '6|ovos',
    ['2 chávenas de farinha'.normalize('NFD')]: '2 chávenas|farinha'
  })
})

test('parses a quantity before the name, with or without a unit', () => {
  assertEachQuickEntryParsesTo({
    '2kg laranjas': '2 kg|laranjas',
    '2 Kg de laranjas': '2 kg|laranjas',
    '2 quilos de laranjas': '2 kg|laranjas',
    '500 g fiambre': '500 g|fiambre',
    '500 gr. fiambre': '500 g|fiambre',
    '1,5 l água': '1,5 l|água',
    '1.5L água': '1,5 l|água',
    '20 cl natas': '20 cl|natas',
    '1.000 g farinha': '1000 g|farinha',
    '1,000g flour': '1000 g|flour',
    '9.999 g sal': '9999 g|sal',
    '0.500 g açafrão': '0,5 g|açafrão',
    '1.250 kg carne': '1,25 kg|carne',
    '1,250kg beef': '1,25 kg|beef',
    '12.345 kg carne': '12,345 kg|carne',
    '1.500 quilos de batatas': '1,5 kg|batatas',
    '01,500 g açafrão': '1,5 g|açafrão',
    '1.50 melancia': '1,5|melancia',
    '2 lbs of potatoes': '2 lbs|potatoes',
    '3x leite': '3|leite',
    '3 x leite': '3|leite',
    '3X LEITE': '3|LEITE',
    '3× leite': '3|leite',
    '3×leite': '3|leite',
    '3 leite': '3|leite',
    '3 un leite': '3|leite',
    '3x leite 1L': '3|leite 1L',
    '6 leite 1L': '6|leite 1L',
    '2x 500g massa': '2|500g massa',
    '½ melancia': '0,5|melancia',
    '½melancia': '0,5|melancia',
    '1/2 melancia': '0,5|melancia',
    '1 ½ kg batatas': '1,5 kg|batatas',
    '½ kg fiambre': '0,5 kg|fiambre'
  })
})

test('parses a quantity after the name', () => {
  assertEachQuickEntryParsesTo({
    leite: '|leite',
    'água 1.500 ml': '1500 ml|água',
    'leite 1.000 l': '1 l|leite',
    'leite 1L, magro x6': '6|leite 1L, magro',
    'leite x3': '3|leite',
    'leite x 3': '3|leite',
    'leite ×3': '3|leite',
    'leite 3x': '3|leite',
    'leite 3 un': '3|leite',
    'omega 3 x2': '2|omega 3',
    'leite 1L': '1 l|leite',
    'leite 1 L': '1 l|leite',
    'arroz 500g': '500 g|arroz',
    'água 1,5 l': '1,5 l|água',
    'leite (3)': '3|leite',
    'leite (2x)': '2|leite',
    'arroz (1,5 kg)': '1,5 kg|arroz',
    'melancia 1 ½ x': '1,5|melancia',
    'melancia 1 1/2 kg': '1,5 kg|melancia',
    'leite 2': '2|leite',
    'Papel higiénico 12': '12|Papel higiénico',
    'pilhas AA 4': '4|pilhas AA',
    'milk 2': '2|milk',
    'huevos 12': '12|huevos'
  })
})

test('parses number words in every language', () => {
  assertEachQuickEntryParsesTo({
    'meio quilo de fiambre': '0,5 kg|fiambre',
    'Meio litro de natas': '0,5 l|natas',
    'um quilo e meio de carne': '1,5 kg|carne',
    'quilo e meio de carne': '1,5 kg|carne',
    '2 quilos e meio de batatas': '2,5 kg|batatas',
    'dois litros de leite': '2 l|leite',
    'uma dúzia de ovos': '12|ovos',
    'UMA DUZIA DE OVOS': '12|OVOS',
    'meia dúzia de ovos': '6|ovos',
    '2 dúzias de ovos': '24|ovos',
    '2 dúzias de meias': '24|meias',
    'una docena de guantes': '12|guantes',
    'half a dozen eggs': '6|eggs',
    'a dozen eggs': '12|eggs',
    'half a kilo of ham': '0,5 kg|ham',
    'a litre of milk': '1 l|milk',
    'media docena de huevos': '6|huevos',
    'kilo y medio de ternera': '1,5 kg|ternera',
    'uma caixa de ovos': '1 caixa|ovos',
    'duas latas de atum': '2 latas|atum',
    '2 dúzias ovos': '24|ovos',
    'dúzia de ovos': '12|ovos',
    'dos botes de tomate': '2 botes|tomate',
    'a box of eggs': '1 box|eggs',
    'two cans of tuna': '2 cans|tuna',
    'dois pães': '2|pães',
    'Duas alfaces': '2|alfaces',
    'two lemons': '2|lemons',
    'ten eggs': '10|eggs',
    'dos barras de pan': '2|barras de pan',
    'tres tomates': '3|tomates',
    'um par de pimentos': '2|pimentos',
    'un par de pimientos': '2|pimientos',
    'a couple of lemons': '2|lemons',
    'um par de meias': '1 par|meias',
    'a pair of socks': '1 pair|socks',
    'two pints of milk': '2 pints|milk',
    'a loaf of bread': '1 loaf|bread',
    '2 loaves of bread': '2 loaves|bread',
    'half a pound of butter': '0,5 pound|butter'
  })
})

test('strips a leading verb such as “buy”', () => {
  assertEachQuickEntryParsesTo({
    'comprar café': '|café',
    'Comprar 2 kg laranjas @Lidl': '2 kg|laranjas|Lidl',
    'trazer pão': '|pão',
    'buy milk': '|milk',
    'traer leche': '|leche',
    'comprar para a festa': '|comprar para a festa'
  })
})

test('parses a container word as the unit', () => {
  assertEachQuickEntryParsesTo({
    '1.5 pacotes de massa': '1,5 pacotes|massa',
    'arroz (2 pacotes)': '2 pacotes|arroz',
    '1 caixa ovos': '1 caixa|ovos',
    '1 caixa de leite': '1 caixa|leite',
    '2 pacotes de massa': '2 pacotes|massa',
    '6 caixas de leite 1L': '6 caixas|leite 1L',
    'ovos 2 caixas': '2 caixas|ovos',
    '2 cajas de galletas': '2 cajas|galletas',
    '2 bottles milk': '2 bottles|milk',
    '2 latas de atum (120 g)': '2 latas|atum (120 g)'
  })
})

test('strips separators between the name and the quantity', () => {
  assertEachQuickEntryParsesTo({
    'Leite: 2 L': '2 l|Leite',
    'Leite:2L': '2 l|Leite',
    'Leite – 2 L': '2 l|Leite',
    'Leite- 2': '2|Leite',
    'Leite — 2x': '2|Leite',
    'Leite -> x2': '2|Leite',
    'Leite → 1,5 l': '1,5 l|Leite',
    'Leite = 2': '2|Leite',
    'Leite; 2': '2|Leite',
    'Leite, 2 L': '2 l|Leite',
    'Leite ..... 2 L': '2 l|Leite',
    'Leite: (2 L)': '2 l|Leite',
    'Leite: meio litro': '0,5 l|Leite',
    'Ovos: uma dúzia': '12|Ovos',
    'Pão: duas unidades': '2|Pão',
    'Massa: 2 pacotes': '2 pacotes|Massa',
    'Leite - meio gordo - 2 L': '2 l|Leite - meio gordo',
    'Banana | 2': '2|Banana',
    'Leite • 2': '2|Leite',
    'Leite / 2 L': '2 l|Leite',
    'Leite： 2 L': '2 l|Leite',
    'Leite ⇒ 2': '2|Leite',
    'Leite => 2': '2|Leite',
    'Leite ~ 2 L': '2 l|Leite',
    'Leite > 2': '2|Leite',
    'leite,': '|leite',
    'leite: 2 L;': '2 l|leite',
    'Leite [2 L]': '2 l|Leite',
    'Leite: dois': '2|Leite',
    '½ kg: queijo': '0,5 kg|queijo',
    '7up: 2': '2|7up',
    'iPhone 15: 2': '2|iPhone 15',
    '2 | Banana': '2|Banana',
    '2 – Banana': '2|Banana',
    '2 L: Leite': '2 l|Leite',
    '2x: Leite': '2|Leite',
    '2 kg - batatas': '2 kg|batatas',
    '2x – Leite': '2|Leite',
    '- leite': '|leite'
  })
})

test('reports which fields were explicit, so that the others can be filled in', () => {
  const explicitParts = (text: string) => parseQuickEntryOrFail(text)[0]?.explicit
  assert.deepEqual(explicitParts('leite'), { quantity: false, unit: false, shop: false })
  assert.deepEqual(explicitParts('1 leite'), { quantity: true, unit: false, shop: false })
  assert.deepEqual(explicitParts('1 kg arroz @Lidl'), { quantity: true, unit: true, shop: true })
  assert.deepEqual(explicitParts('@Lidl:\narroz'), { quantity: false, unit: false, shop: true })
})

test('containers after a name may have a size, and a lone letter there is no unit', () =>
  assertEachQuickEntryParsesTo({
    'leche 6 bricks de 1L': '6 bricks|leche de 1L',
    'tomatoes 2 cans 400g': '2 cans|tomatoes 400g',
    'pilhas 2 C': '|pilhas 2 C'
  }))
