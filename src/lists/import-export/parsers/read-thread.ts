import { parentPort, workerData } from 'node:worker_threads'
import { parseImportText } from './parse.ts'

// A worker thread that parses one file and exits. `parseImportTextQueued` starts it.

parentPort?.postMessage(parseImportText(...(workerData as Parameters<typeof parseImportText>)))
