import { parentPort, workerData } from 'node:worker_threads'
import { parseLists } from './parse.ts'

// A worker thread that parses one file and exits. `parseListsQueued` starts it.

parentPort?.postMessage(parseLists(...(workerData as Parameters<typeof parseLists>)))
