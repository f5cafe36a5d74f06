// The rule that one product has one row, as cases for the server and for browsers.

/** What is listed, what is typed, and the rows afterwards with their notes and totals. */
export const ONE_ROW_CASES: [listed: string, typed: string, rows: string[]][] = [
  ['milk', '2 l milk', ['2 l milk']],
  ['leite 1,20€', '2 l de leite', ['2 l leite = 1.2']],
  ['leche 1€', '2 l de leche 2€/l', ['2 l leche = 4']],
  ['2 pints cream', 'cream', ['2 pints cream']],
  ['200 g butter', '50 g butter', ['200 g butter']],
  ['200 g sugar €2', '3 tbsp sugar', ['200 g sugar (+ 3 tbsp) = 2']],
  ['1 kg farinha 1€', '2 pacotes de farinha 3€ cada', ['1 kg farinha (+ 2 pacotes) = 7']],
  ['1 l aceite\n  > virgen\n2 latas de aceite', '1 lata de aceite', ['1 l aceite (virgen, + 3 latas)']],
  ['2 garrafas de água', '1 l água\n500 ml água', ['2 garrafas água (+ 1,5 l)']],
  ['500 g carrots', '1 carrot', ['500 g carrots (+ 1)']],
  ['rice', '1 kg rice\n500 g rice\nrice', ['1.5 kg rice']],
  ['bread', 'rye bread', ['1 bread', '1 rye bread']],
  ['lemons @Lidl', 'lemons @Market', ['1 lemons', '1 lemons']],
  ['[x] 2 pints juice\n  > + 1 spare\n  > + 3 cups', '1 l juice', ['1 l juice (+ 1 spare)']],
  ['[x] 2 pints cider €3', '6 l cider', ['6 l cider']],
  ['[x] 2 kg patatas', 'patatas', ['1 patatas']],
  ['[x] eggs €2.80', '12 eggs', ['12 eggs = 2.8']],
  ['[x] wine €4', 'wine €5\nwine €20', ['2 wine = 25']]
]

export const describeRow = (row: {
  quantity: number
  unit: string
  name: string
  note: string
  total: number | null
}) =>
  [row.quantity, row.unit, row.name, row.note && `(${row.note.replaceAll('\n', ', ')})`, row.total && `= ${row.total}`]
    .filter(Boolean)
    .join(' ')
