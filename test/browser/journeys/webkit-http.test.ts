import { defineJourneys } from './journeys.ts'

defineJourneys('webkit', 'HTTP')
