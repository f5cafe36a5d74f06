import type { Translations } from '../catalogue.ts'
import type { homeTexts as pt } from '../pt/home.ts'

export const homeTexts: Translations<typeof pt> = {
  'index.text': 'Write at home, tick off in the shop. Nothing is lost or added twice, even with a weak signal.',
  'index.login': 'I have an account',
  'offline.title': 'No connection',
  'offline.text': "This page needs a connection. The lists you've opened on this device work without one.",
  'index.sample.1': 'Sourdough bread',
  'index.sample.1.shop': 'Bakery',
  'index.sample.2': 'Eggs',
  'index.sample.2.shop': 'Market',
  'index.sample.3': 'Olive oil',
  'index.sample.3.shop': 'Grocer'
}
