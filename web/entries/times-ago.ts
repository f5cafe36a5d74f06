// Loaded by the page of tiles, which may be shown from the cache.

import { updateTimesAgo } from '../elements/tiles/times-ago.ts'

updateTimesAgo(document)
