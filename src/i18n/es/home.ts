import type { Translations } from '../catalogue.ts'
import type { homeTexts as pt } from '../pt/home.ts'

export const homeTexts: Translations<typeof pt> = {
  'index.text': 'Escribe en casa, tacha en la tienda. Nada se pierde ni se repite, aunque haya poca cobertura.',
  'index.login': 'Ya tengo cuenta',
  'offline.title': 'Sin conexión',
  'offline.text':
    'Esta página necesita conexión. Las listas que ya has abierto en este dispositivo funcionan sin ella.',
  'index.sample.1': 'Pan de pueblo',
  'index.sample.1.shop': 'Panadería',
  'index.sample.2': 'Huevos',
  'index.sample.2.shop': 'Mercado',
  'index.sample.3': 'Aceite de oliva',
  'index.sample.3.shop': 'Ultramarinos'
}
