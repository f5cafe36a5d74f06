import { defineJourneys } from './journeys.ts'

defineJourneys('chromium', 'HTTP')
defineJourneys('chromium', 'HTTPS')
