import { serveWorkerJob } from '../shared/worker-process.ts'
import { parseRecipePage } from './parser/parse.ts'

// A worker process that parses one page. `parseInWorker` starts it.

serveWorkerJob(parseRecipePage)
