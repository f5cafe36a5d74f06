import { parentPort, workerData } from 'node:worker_threads'
import { parseLists } from './parse.ts'

// A worker thread that parses one file and ends. queue.ts starts it.

parentPort?.postMessage(parseLists(...(workerData as Parameters<typeof parseLists>)))
