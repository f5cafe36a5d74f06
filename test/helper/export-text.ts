import { iterateExportChunks } from '../../src/lists/import-export/writers/write.ts'

export const serializeListsForExport = (...file: Parameters<typeof iterateExportChunks>): string =>
  [...iterateExportChunks(...file)].join('')
