// The team's documents for the model: the best passages up front, calls to search, list and read, and the documents that it may cite.

import type { Call } from '../../declarations/call.ts'
import { compact } from '../../declarations/reply.ts'
import { type Citation, versionOf } from '../../features/documents/citations.ts'
import type { Document } from '../../features/documents/document.ts'
import { type Passage, passagesOf } from '../../features/documents/passages.ts'
import { parseQuery } from '../../features/documents/query.ts'
import { MOST_HITS, rankPassages } from '../../features/documents/rank.ts'
import { type Corpus, documentsIn } from '../../features/documents/readable.ts'
import { type DocumentHit, unmatchedWords } from '../../features/documents/search.ts'
import type { HistoryMatches } from '../../features/review/search/similar.ts'
import { estimateLinesTokens, linesThatFit } from '../size.ts'
import type { PrintedResult } from './results.ts'

export const DOCUMENTS_TITLE = `
THE TEAM'S DOCUMENTS, found by their words, so they may be about something else. Put the keys of those that your text rests on, such as D1, into entries and not into the text. Copy a command exactly, as code. If they don't cover the question, say so, and cite none.
For more, call "documents search" (words), "documents read" (key, part) or "documents list" (words in a title or path, from), which starts with the latest.`

const MOST = { first: 3, quoted: 6, citations: 3 }
const KEY = /\bD\d+\b/g
const KEYS_IN_BRACKETS = / [[(]D\d+(?:, ?D\d+)*[\])]/g

export interface Archive {
  /** Prints the best of several searches in `room` tokens. */
  print(searches: readonly (readonly DocumentHit[])[], room: number): string[]
  lookUp(call: Call, room: number): Promise<PrintedResult>
  /** The documents that a reply names, of those that stood in `given`. */
  cited(entries: readonly string[], text: string, given: string): Citation[]
  /** The versions of all that stood in `given`. */
  versions(given: string): string[]
  /** A model may write the keys into its text anyway, where they'd mean nothing to people. */
  withoutKeys(text: string): string
}

/** Takes the hits of each search in turn, so that each search's best is near the top. */
function interleaveHits(searches: readonly (readonly DocumentHit[])[]): DocumentHit[] {
  const ranked = searches.flatMap((hits) => hits.map((hit, rank) => ({ hit, rank })))
  return ranked.sort((a, b) => a.rank - b.rank).map(({ hit }) => hit)
}

/** The passages to show, those that matter most first. A postmortem's opening usually has its summary. */
function passagesByWorth(hits: readonly DocumentHit[], documents: readonly Document[]): Passage[] {
  const ofFirst = (count: number) => hits.filter(({ item }) => documents.indexOf(item) < count)
  const first = ofFirst(MOST.first)
  return compact([
    ...first.map(({ passages }) => passages[0]),
    ...first.map(({ passages }) => passages.find(({ number }) => number === 1)),
    ...ofFirst(MOST.quoted).map(({ passages }) => passages[0]),
    ...first.map(({ passages }) => passages[1]),
    ...ofFirst(1).flatMap(({ passages }) => passages.slice(2, 5)),
  ])
}

/** Indented, so that no line of a document looks like a part of the request. */
const passageText = ({ number, text }: Passage): string => ` Part ${number}:\n${text.replace(/^(?=.)/gm, '  ')}`

/** These words are the model's own, so they back no figure. */
export function unmatchedLines(searches: readonly HistoryMatches[]): string[] {
  const words = new Set(searches.flatMap(({ corpus, query }) => unmatchedWords(corpus, query)))
  return words.size > 0 ? [`No document has: ${[...words].join(', ')}`] : []
}

export function openArchive(corpus: Corpus, search: (words: string) => Promise<HistoryMatches>): Archive {
  /** D1 is the first. */
  const keyed: Document[] = []
  const byKey = (key = ''): Document | undefined => keyed[Number(key.replace(/\D/g, '')) - 1]

  function titleLine(document: Document): string {
    const key = keyed.findIndex(({ id }) => id === document.id) + 1 || keyed.push(document)
    return `[D${key}] ${compact([JSON.stringify(document.title), document.date, JSON.stringify(document.path)]).join(', ')}`
  }

  function print(searches: readonly (readonly DocumentHit[])[], room: number): string[] {
    const hits = interleaveHits(searches)
    const documents = [...new Set(hits.map(({ item }) => item))]
    const listed = documents
      .slice(0, MOST_HITS)
      .map((document) => hits.find(({ item }) => item === document) as DocumentHit)
    const titles = linesThatFit(
      listed.map(({ item, passages }) => `${titleLine(item)}, parts 1-${passages.length}`),
      room / 3,
    )
    let left = room - estimateLinesTokens(titles)
    const shown = new Set<string>()
    for (const text of new Set(passagesByWorth(hits, documents).map(passageText))) {
      const size = estimateLinesTokens([text])
      if (size > left) continue
      shown.add(text)
      left -= size
    }
    const lines = titles.flatMap((title, at) => {
      const inOrder = listed[at]?.passages.toSorted((a, b) => a.number - b.number) ?? []
      return [title, ...inOrder.map(passageText).filter((text) => shown.delete(text))]
    })
    return hits.length > 0 ? lines : ['Nothing found.']
  }

  function read({ key, part }: Call['raw'], room: number): string[] {
    const document = byKey(key)
    if (!document) return ['Give the key of a document that you were shown.']
    const passages = passagesOf(document.text)
    const title = `${titleLine(document)}, parts 1-${passages.length}`
    const texts = passages.slice(Math.max(0, (Number.parseInt(part ?? '', 10) || 1) - 1)).map(passageText)
    const page = linesThatFit(texts, room - estimateLinesTokens([title]))
    return [title, ...(page.length > 0 ? page : texts.slice(0, 1))]
  }

  function list({ words = '', from }: Call['raw'], room: number): string[] {
    const wanted = words.toLowerCase().split(/\s+/)
    const fits = ({ title, path, date = '' }: Document): boolean =>
      wanted.every((word) => `${title} ${path} ${date}`.toLowerCase().includes(word))
    const all = documentsIn(corpus)
      .filter(fits)
      .sort((a, b) => (b.date ?? '').localeCompare(a.date ?? ''))
    const start = Math.max(0, (Number(from) || 1) - 1)
    // No line takes fewer than ten tokens.
    const lines = linesThatFit(all.slice(start, start + room / 10).map(titleLine), room - 20)
    return [`${lines.length} of ${all.length}, from ${start + 1}:`, ...lines]
  }

  return {
    print,
    async lookUp(call, room) {
      if (call.form !== 'search') {
        const text = (call.form === 'read' ? read : list)(call.raw, room).join('\n')
        return { call, text, facts: text }
      }
      const found = await search(Object.values(call.raw).join(' '))
      const unmatched = unmatchedLines([found])
      const facts = print([found.documents], room - estimateLinesTokens(unmatched)).join('\n')
      return { call, text: [...unmatched, facts].join('\n'), facts }
    },
    cited(entries, text, given) {
      const keys = new Set([...entries, ...(text.match(KEYS_IN_BRACKETS) ?? [])].join(' ').match(KEY))
      const documents = compact([...keys].filter((key) => given.includes(`\n[${key}] `)).map(byKey))
      const query = parseQuery(text, corpus.indexes)
      return documents.slice(0, MOST.citations).flatMap((document) => {
        const [passage] = rankPassages(document.text, query)
        return passage ? { document, passage } : []
      })
    },
    versions: (given) => keyed.filter((_, at) => given.includes(`[D${at + 1}] `)).map(versionOf),
    withoutKeys: (text) => (keyed.length > 0 ? text.replace(KEYS_IN_BRACKETS, '') : text),
  }
}
