const CHUNK_LENGTH = 1 << 20

/** Converts all line endings to `\n`. It works in chunks, because one replacement of millions would exhaust the heap. */
export function normalizeLineEndings(text: string): string {
  if (!text.includes('\r')) return text
  const chunks: string[] = []
  for (let start = 0; start < text.length; ) {
    const end = start + CHUNK_LENGTH + (text[start + CHUNK_LENGTH] === '\n' ? 1 : 0)
    chunks.push(text.slice(start, end).split(/\r\n?/).join('\n'))
    start = end
  }
  return chunks.join('')
}
