import { serveWorkerJob } from '../../../shared/worker-process.ts'
import { readImport } from './reading.ts'

// A worker process that reads one import. `readImportQueued` starts it.

serveWorkerJob(readImport)
