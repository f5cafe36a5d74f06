// `node --import ./scripts/typescript.mjs FILE.ts` runs TypeScript by stripping its types.

import { register } from 'node:module'

register('./typescript-hooks.mjs', import.meta.url)
