export { reserveFreePort } from '../../scripts/ports.mjs'
