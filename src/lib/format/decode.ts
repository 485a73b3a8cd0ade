// Decodes a file's bytes as text, in the encodings that people's editors save.

import { isUtf8 } from 'node:buffer'
import { COLOUR_CODE } from './text.ts'

/** What Windows-1252 makes of another alphabet, or of UTF-8 that is mixed into it. */
const GARBLED = /[À-ÿ]{4}|[ÂÃ][\u0080-¿]|â€/

function detectEncoding(bytes: Uint8Array): string {
  const [first, second] = bytes
  if ((first === 0xff && second === 0xfe) || second === 0) return 'utf-16le'
  if ((first === 0xfe && second === 0xff) || first === 0) return 'utf-16be'
  return isUtf8(bytes) ? 'utf-8' : 'windows-1252'
}

/** Reads UTF-8, and what Windows programs save: UTF-16 and Windows-1252. Returns undefined for any other bytes. */
export function decodeText(bytes: Uint8Array): string | undefined {
  const encoding = detectEncoding(bytes)
  const decoded = new TextDecoder(encoding).decode(bytes)
  if (encoding === 'windows-1252' && GARBLED.test(decoded)) return undefined
  // A crash or a database leaves a stray NUL in a text. Other files are full of control characters from the start.
  const start = decoded.slice(0, 1000).replace(/\0+$/, '')
  const isBinary = decoded.includes('\0') && (start.match(/[^\P{Cc}\s\u001b]/gu)?.length ?? 0) > 1 + start.length / 50
  if (isBinary) return undefined
  return decoded
    .replace(COLOUR_CODE, '')
    .replaceAll('\0', ' ')
    .replace(/\r+\n?/g, (ends) => (ends.endsWith('\n') ? ends : '\n'.repeat(ends.length)))
}

export const isWebPage = (name: string): boolean => /\.html?$/i.test(name)
