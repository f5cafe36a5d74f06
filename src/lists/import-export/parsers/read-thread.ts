import { parentPort, workerData } from 'node:worker_threads'
import { readLists } from './parse.ts'

// A worker thread that parses one file and ends. queue.ts starts it.

parentPort?.postMessage(readLists(...(workerData as Parameters<typeof readLists>)))
