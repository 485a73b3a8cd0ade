// Makes links of the web addresses in people's text. A link's label is its own address, so it can't be disguised.

import { code, link, type Span, type Text } from '../reply.ts'

/** Printable ASCII, letters and digits. That leaves out mentions and the characters that turn text around. */
const ADDRESS = /(?<![\w/])https?:\/\/(?:[!#-;=?-[\]-_a-~]|[\p{L}\p{N}])+…?/gu
/** What a platform or a viewer may turn into a link: a scheme, "www.", a host with a path, or an e-mail address. */
export const LINKABLE =
  /(?:(?<![a-z\d+.-])[a-z\d+.-]*:\/\/|\b(?:www\.|mailto:)|(?<![\w.-])[\w.-]+(?:\.(?!js\/)[a-z]{2,}\/|@[\w-]+\.))\S*[^\s.,;:!?)>"'”’`*]/gi
/** Longer ones stay text, because a link can't be split over two messages. */
const LONGEST = 900
const OPENERS: Readonly<Record<string, string>> = { ')': '(', ']': '[', '}': '{' }

/** Cuts the sentence's punctuation off an address, as in "(see https://a.example/b)." A closing bracket stays if the address opens it. */
function trimUrl(found: string): string {
  let address = found
  const count = (sign: string): number => address.split(sign).length
  for (;;) {
    const last = address.at(-1) ?? ''
    const opener = OPENERS[last]
    const isTrailing = opener ? count(opener) < count(last) : ".,;:!?'*".includes(last)
    if (!isTrailing) return address
    address = address.slice(0, -1)
  }
}

function spanOf(address: string): Span {
  const url = URL.parse(address)
  // A cut address leads nowhere, and "https://bank.example@evil.example" isn't what it looks like. In code, no platform links them.
  const isSafe = url !== null && !address.endsWith('…') && url.username === '' && url.password === ''
  return isSafe ? link(address, address) : code(address)
}

/** Turns the web addresses in plain and bold spans into links. */
export const withLinks = (text: Text): Text =>
  text.flatMap((span): Text => {
    if ((span.kind !== 'plain' && span.kind !== 'bold') || !span.text.includes('://')) return [span]
    const parts: Span[] = []
    let from = 0
    for (const { 0: found, index } of span.text.matchAll(ADDRESS)) {
      if (found.length > LONGEST) continue
      const address = trimUrl(found)
      parts.push({ ...span, text: span.text.slice(from, index) }, spanOf(address))
      from = index + address.length
    }
    return [...parts, { ...span, text: span.text.slice(from) }].filter((each) => 'text' in each && each.text !== '')
  })

/** For text that a stranger may have chosen. Its addresses become code, which nothing links. */
export const withoutLinks = (text: Text): Text =>
  text.flatMap((span): Text => {
    if (span.kind !== 'plain' && span.kind !== 'bold') return [span]
    return (
      span.text
        .split(new RegExp(`(${LINKABLE.source})`, 'i'))
        // Every second part is an address.
        .map((part, at) => (at % 2 === 1 ? code(part) : { ...span, text: part }))
        .filter((each) => 'text' in each && each.text !== '')
    )
  })
