import { iterateExportChunks } from '../../src/formats/writers/write.ts'

export const serializeListsForExport = (...file: Parameters<typeof iterateExportChunks>): string =>
  [...iterateExportChunks(...file)].join('')
