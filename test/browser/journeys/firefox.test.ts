import { defineJourneys } from './journeys.ts'

defineJourneys('firefox', 'HTTP')
defineJourneys('firefox', 'HTTPS')
