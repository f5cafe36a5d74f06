import { setFlagsFromString } from 'node:v8'

/**
 * Node warns against setting flags after V8 has started. These two are safe, because V8 derives no state from them, and
 * reads them at each use: in heap-controller.cc for each new heap limit, and in pretenuring-handler.cc and the compiler
 * to decide whether to use a statistic. `--max-semi-space-size` is read only at the start, so it cannot be set here.
 */
const HEAP_FLAGS = [
  // V8 would let the heap grow to several times the memory in use.
  { name: /^--heap[-_]growing[-_]percent\b/, setting: '--heap-growing-percent=30' },
  // V8 would come to allocate a page's objects in the old generation, which only a major collection frees.
  { name: /^--(no[-_]?)?allocation[-_]site[-_]pretenuring$/, setting: '--no-allocation-site-pretenuring' }
]

/**
 * Tunes V8's garbage collector for a web server, except for the flags on Node's command line. Call it before the
 * application is loaded.
 */
export function setHeapFlags(): void {
  for (const { name, setting } of HEAP_FLAGS) {
    if (!process.execArgv.some(argument => name.test(argument))) setFlagsFromString(setting)
  }
}
