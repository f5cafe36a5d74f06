// `node --import ./scripts/typescript.mjs FILE.ts` runs TypeScript by stripping its types.

import module from 'node:module'

// Node 26 deprecates `register`. Its replacement exists since 22.15, but fails there for some CommonJS packages.
if (Number.parseInt(process.versions.node, 10) >= 26) module.registerHooks(await import('./typescript-hooks.mjs'))
else module.register('./typescript-hooks.mjs', import.meta.url)
