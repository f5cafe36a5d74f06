// Preloaded into a web server, this disables its poll of list versions. A test can then prove that an event came from a
// commit or a hint, without measuring time.

const { setTimeout: realSetTimeout } = globalThis

globalThis.setTimeout = (callback, ms, ...args) =>
  realSetTimeout(ms === 1000 && new Error().stack.includes('schedulePoll') ? () => {} : callback, ms, ...args)
