// Lets the language model search, grep, list and read the team's documents, and tells which of them its text cites.
//
// "/nines search failover" gives it lines such as '[D1] "Fail over", "db.md", parts 1-3' with the best passages. It cites that one as D1.

import { setImmediate as letOthersRun } from 'node:timers/promises'
import { compact } from '../../core/reply.ts'
import type { Citation, Document, Passage } from '../../core/services/documents.ts'
import { isPostmortem, isPostmortemTemplate } from '../../features/documents/document.ts'
import { frontMatterText } from '../../features/documents/front-matter.ts'
import { parseParagraphs } from '../../features/documents/paragraphs.ts'
import { passagesOf } from '../../features/documents/passages.ts'
import { parseQuery, type Query, tellingLines } from '../../features/documents/query.ts'
import { MOST_HITS, rankPassages } from '../../features/documents/rank.ts'
import { type Corpus, documentsIn } from '../../features/documents/readable.ts'
import { hitsOfAlert } from '../../features/documents/runbooks.ts'
import { COVERAGE, type DocumentHit, searchDocuments, unmatchedWords } from '../../features/documents/search.ts'
import { plural } from '../../lib/format/numbers.ts'
import { cut } from '../../lib/format/text.ts'
import { readAlert } from '../../values/alert-names.ts'
import type { QuotedDocument } from '../check/origins.ts'
import { overlap } from '../check/said.ts'
import { estimateLinesTokens, linesThatFit } from '../size.ts'

const SHARE = { dated: 0.3, titles: 0.25, whole: 0.7, wholeIfLoose: 0.15 }
const MOST = { excerpted: 4, passagesOfBest: 5, citations: 100 }
const GREP_LIMITS = { strings: 8, string: 200, around: 120 }
/** No line with a title takes fewer tokens. */
const LEAST_TITLE = 10
const KEY = /\bD\d+\b/g
const KEYS_IN_BRACKETS = / [[(]D\d+(?:, ?D\d+)*[\])]/g

const bestHitPerDocument = (hits: readonly DocumentHit[]): DocumentHit[] =>
  hits.filter((hit, at) => hits.findIndex(({ item }) => item.id === hit.item.id) === at)

const isStrong = ({ isClose, coverage }: DocumentHit): boolean => isClose || coverage >= COVERAGE.offered

/** Whether one passage has the query's subject, and not only some of its words. */
const hasMatchingPart = ({ isClose, passageCoverage }: DocumentHit): boolean =>
  isClose || passageCoverage >= COVERAGE.close

/** The hits to quote: the close ones, then those with a matching part, then the rest. A document counts by its best hit. */
function strongestFirst(hits: readonly DocumentHit[]): DocumentHit[] {
  const close = hits.filter(({ isClose }) => isClose)
  return bestHitPerDocument([...close, ...hits.filter(hasMatchingPart), ...hits.filter(isStrong)])
}

/** Indented, so that no line of a document looks like a part of the request. */
const indented = (text: string): string => text.replace(/^(?=.)/gm, '  ')
const passageText = ({ number, text }: Passage): string => ` Part ${number}:\n${indented(text)}`

/** The names of a document's sections. A heading with a digit is its title, or an entry of its timeline. */
const headingsOf = (document: Document): string[] =>
  parseParagraphs(document.text).flatMap(({ kind, text }) =>
    kind === 'heading' && !/\d/.test(text) && text !== document.title ? `## ${text.replace(/^#+ |\*/g, '')}` : [],
  )

const latestFirst = (a: Document, b: Document): number => (b.date ?? '').localeCompare(a.date ?? '')

/**
 * Chooses the passages to show of each document. Excerpts lose a runbook's safety steps, so the best runbook and the best
 * postmortem come whole if they fit. But the parts that match come first, and a long document that only shares some words
 * never comes whole.
 */
function choosePassages(strong: readonly DocumentHit[], room: number): Set<Passage> {
  const chosen = new Set<Passage>()
  let spare = room
  function take(passages: readonly Passage[], limit = spare): boolean {
    const size = estimateLinesTokens(passages.filter((passage) => !chosen.has(passage)).map(passageText))
    if (size > limit) return false
    for (const passage of passages) chosen.add(passage)
    spare -= size
    return true
  }
  // A postmortem's opening usually has its summary.
  function takeBest({ passages }: DocumentHit, count: number): void {
    const opening = passages.find(({ number }) => number === 1)
    for (const passage of compact([passages[0], opening, ...passages.slice(1)]).slice(0, count)) take([passage])
  }
  const takeWhole = (hit: DocumentHit, share: number): boolean => take(hit.passages, Math.min(spare, room * share))
  const byKind = Map.groupBy(strong, ({ item }) => item.date === undefined)
  const best = [...byKind.values()].flatMap((hits) => hits.slice(0, 1))
  const others = strong.filter((hit) => !best.includes(hit)).slice(0, MOST.excerpted)
  const { matching = [], loose = [] } = Object.groupBy(best, (hit) => (hasMatchingPart(hit) ? 'matching' : 'loose'))
  for (const hit of [...matching, ...others.filter(hasMatchingPart)]) takeBest(hit, 1)
  for (const hit of matching) if (!takeWhole(hit, SHARE.whole)) takeBest(hit, MOST.passagesOfBest)
  for (const hit of loose) if (!takeWhole(hit, SHARE.wholeIfLoose)) takeBest(hit, 2)
  for (const hit of others) takeBest(hit, 2)
  return chosen
}

/** The characters that are searched without a pause. */
const BATCH = 1_000_000

interface GrepMatch {
  readonly document: Document
  /** Each line with a match, shortened around its first. */
  readonly lines: readonly string[]
}

/** The pattern for a string as whole words, with any white space between them, since a document's lines may be wrapped anywhere. */
function patternOf(string: string): string {
  const before = /^\w/.test(string) ? '(?<![a-z\\d])' : ''
  const after = /\w$/.test(string) ? '(?![a-z\\d])' : ''
  return `${before}${string.split(/\s+/).map(RegExp.escape).join('\\s{1,20}')}${after}`
}

function matchingLines(pattern: RegExp, text: string): string[] {
  const lines: string[] = []
  let shownUntil = -1
  for (const { index, 0: found } of text.matchAll(pattern)) {
    if (index < shownUntil) continue
    const before = text.slice(Math.max(0, index - GREP_LIMITS.around), index).replace(/^[\s\S]*\n/, '')
    const after = text.slice(index + found.length, index + found.length + GREP_LIMITS.around).replace(/\n[\s\S]*/, '')
    // Half of a figure or an address would be a wrong one.
    const start = before.length === GREP_LIMITS.around ? before.replace(/^\S{0,80}\s/, '… ') : before
    const end = after.length === GREP_LIMITS.around ? after.replace(/\s\S*$/, ' …') : after
    lines.push(`${start}${found}${end}`.replace(/\s+/g, ' ').trim().toWellFormed())
    shownUntil = index + found.length + after.length
  }
  return lines
}

/**
 * The documents that have any of the strings, in upper or lower case, front matter included. It takes no regular expression, since one
 * could run for hours.
 */
async function grep(documents: readonly Document[], strings: readonly string[]): Promise<GrepMatch[]> {
  const wanted = strings.flatMap((each) => cut(each.trim().replace(/^"(.*)"$/, '$1'), GREP_LIMITS.string) || [])
  if (wanted.length === 0) return []
  const pattern = new RegExp(wanted.slice(0, GREP_LIMITS.strings).map(patternOf).join('|'), 'gi')
  const matches: GrepMatch[] = []
  let searched = 0
  for (const document of documents) {
    const lines = [frontMatterText(document.frontMatter), document.text].flatMap((text) =>
      matchingLines(pattern, text),
    )
    if (lines.length > 0) matches.push({ document, lines })
    searched += document.text.length
    if (searched > BATCH) searched = await letOthersRun(0)
  }
  return matches
}

/** Parses a line such as "/nines read D1 3". Undefined for any other command. People only have "search", with other results. */
export function parseDocumentLookup(line: string) {
  const [command, form = '', ...values] = line.trim().split(/\s+/)
  if (command !== '/nines' || !['search', 'grep', 'read', 'list'].includes(form)) return undefined
  const [key = '', part = ''] = compact(values.map((word) => word.split('=').at(-1)))
  return { form, key, part, words: values.join(' ').replace('words=', '') }
}

export type DocumentLookup = NonNullable<ReturnType<typeof parseDocumentLookup>>
export type Archive = ReturnType<typeof openArchive>

/** Opens the wanted documents for one answer or draft, and remembers what the model has been shown of them. */
export function openArchive(corpus: Corpus, isWanted: (document: Document) => boolean) {
  // A text that is both in the folder and uploaded would be counted twice.
  const wanted = documentsIn(corpus).filter(isWanted)
  const distinct = [...new Map(wanted.map((document) => [document.text, document])).values()].sort(latestFirst)
  let isSearched = false
  /** D1 is the first. */
  const keyed: Document[] = []
  const keys = new Map<string, number>()
  const quotes = new Map<string, Set<string>>()
  const byKey = (key = ''): Document | undefined => keyed[Number(key.replace(/\D/g, '')) - 1]

  function titleLine(document: Document): string {
    if (!keys.has(document.id)) keys.set(document.id, keyed.push(document))
    const { id, title, date, path } = document
    return `[D${keys.get(id)}] ${compact([JSON.stringify(title), date, JSON.stringify(path)]).join(', ')}`
  }

  function quote({ id }: Document, lines: readonly string[]): readonly string[] {
    if (lines.length > 0) quotes.set(id, new Set([...(quotes.get(id) ?? []), ...lines]))
    return lines
  }

  function headLine(document: Document): string {
    const fields = compact([document.link && `link: ${document.link}`, frontMatterText(document.frontMatter)])
    const head = `${titleLine(document)}, parts 1-${passagesOf(document.text).length}`
    return [head, ...fields.map((each) => indented(each.slice(0, 600)))].join('\n')
  }

  async function search(words: string): Promise<{ query: Query; hits: readonly DocumentHit[] }> {
    const alert = readAlert(words)
    const query = parseQuery(tellingLines(alert?.names.join(' ') || words), corpus.indexes)
    const ofAlert = alert?.names[0] && hitsOfAlert(alert, corpus).filter(({ item }) => isWanted(item))
    return { query, hits: ofAlert || (await searchDocuments(corpus, query, isWanted)) }
  }

  /** Strong hits get their best passages, and the others only their titles. */
  function printHits(hits: readonly DocumentHit[], room: number): string[] {
    const strong = strongestFirst(hits)
    const listed = bestHitPerDocument([...strong, ...hits]).slice(0, MOST_HITS)
    if (listed.length === 0) return ['Nothing found.']
    const heads = listed.map((hit) => (strong.includes(hit) ? headLine(hit.item) : titleLine(hit.item)))
    const roomForTwo = Math.min(room, estimateLinesTokens(heads.slice(0, 2)))
    const titles = linesThatFit(heads, Math.max(room * SHARE.titles, roomForTwo))
    const chosen = choosePassages(strong.slice(0, titles.length), room - estimateLinesTokens(titles))
    return listed.slice(0, titles.length).flatMap((hit, at) => {
      const passages = hit.passages.filter((passage) => chosen.has(passage)).sort((a, b) => a.number - b.number)
      const lines = [titles[at] as string, ...passages.map(passageText)]
      return strong.includes(hit) ? quote(hit.item, lines) : lines
    })
  }

  const titlesWithin = (documents: readonly Document[], room: number): string[] =>
    linesThatFit(documents.slice(0, Math.max(0, room / LEAST_TITLE)).map(titleLine), room)

  /** Prints the hits in `room` tokens, and then the list of dated documents. */
  function print(hits: readonly DocumentHit[], room: number): string[] {
    const dated = distinct.filter(({ date }) => date)
    // The hits get the first keys.
    for (const { item } of bestHitPerDocument(hits).slice(0, MOST_HITS)) titleLine(item)
    const titles = titlesWithin(dated, room * SHARE.dated - 40)
    const extent = titles.length < dated.length ? `The latest ${titles.length} of` : 'All'
    const heading = `${extent} ${plural(dated.length, 'dated document')}, of ${distinct.length} in all. A title's date can be wrong.`
    const list = titles.length > 0 ? [heading, ...titles] : []
    return [...printHits(hits, room - estimateLinesTokens(list)), ...list]
  }

  function read({ key, part }: DocumentLookup, room: number): readonly string[] {
    const document = byKey(key)
    if (!document) return ['Give the key of a document that you were shown.']
    const head = headLine(document)
    const texts = passagesOf(document.text)
      .slice(Math.max(0, (Number.parseInt(part, 10) || 1) - 1))
      .map(passageText)
    const page = linesThatFit(texts, room - estimateLinesTokens([head]))
    // If not even one passage fits, the first is given anyway, so that a read always gets some text.
    return quote(document, [head, ...(page.length > 0 ? page : texts.slice(0, 1))])
  }

  function list(words: string, room: number): string[] {
    const pieces = words.toLowerCase().split(/\s+/)
    const fitting = distinct.filter(({ title, path, date = '' }) =>
      pieces.every((piece) => `${title} ${path} ${date}`.toLowerCase().includes(piece)),
    )
    const lines = titlesWithin(fitting, room - 20)
    return [`${lines.length} of ${fitting.length}, from 1:`, ...lines]
  }

  /** Every document gets its first line before any gets a second, since the question is often "how many?". */
  async function printMatches(strings: string, room: number): Promise<string[]> {
    const matches = await grep(distinct, strings.split(';'))
    const firstLines = matches
      .slice(0, Math.max(0, room / LEAST_TITLE))
      .map(
        ({ document, lines }) =>
          `${titleLine(document)}, ${plural(lines.length, 'line')}\n${indented(lines[0] ?? '')}`,
      )
    const shown = linesThatFit(firstLines, room - 40)
    const roomForEach = (room - 40 - estimateLinesTokens(shown)) / shown.length
    const cutNote = shown.length < matches.length ? ` The list is cut after ${shown.length}.` : ''
    return [
      `Found in ${matches.length} of ${plural(distinct.length, 'document')}.${cutNote}`,
      ...matches
        .slice(0, shown.length)
        .flatMap(({ document, lines }, at) =>
          quote(document, [shown[at] as string, ...linesThatFit(lines.slice(1).map(indented), roomForEach)]),
        ),
    ]
  }

  /** The documents that stand in the material, if only by their title. */
  const shown = (material: string): Document[] =>
    compact([...new Set(material.match(/(?<=^\[)D\d+(?=\] )/gm))].map(byKey))

  /** Prints the team's template for postmortems, or else the headings of their latest one. */
  function layout(room: number): string[] {
    const template = distinct.find(isPostmortemTemplate)
    const document = template ?? distinct.find((each) => each.date && isPostmortem(each) && headingsOf(each)[1])
    if (!document) return []
    const lines = template ? template.text.split('\n').filter(Boolean) : headingsOf(document)
    const whole = [titleLine(document), ...lines.map(indented)]
    const short = [titleLine(document), ...headingsOf(document).map(indented)]
    return linesThatFit(estimateLinesTokens(whole) <= room ? whole : short, room)
  }

  async function printLookup(lookup: DocumentLookup, room: number): Promise<readonly string[]> {
    if (lookup.form === 'grep') return printMatches(lookup.words, room)
    return lookup.form === 'read' ? read(lookup, room) : list(lookup.words, room)
  }

  return {
    /** Tells the model what there is, and how to get it. */
    offer: `The team has ${plural(documentsIn(corpus).length, 'document')}, such as runbooks and postmortems. Search them before you say how this team does something, or what it has had before: /nines search WORDS · /nines grep WORD;WORD · /nines read D1 [PART] · /nines list [WORDS]. Give their commands as code, with their conditions and warnings. In the text, name a document by its title, and in "sources" by its key.`,
    search,
    print,
    layout,
    shown,
    isSearched: (): boolean => isSearched,
    async lookUp(lookup: DocumentLookup, room: number): Promise<{ text: string; facts: string }> {
      isSearched = true
      if (lookup.form !== 'search') {
        const text = (await printLookup(lookup, room)).join('\n')
        return { text, facts: text }
      }
      const { query, hits } = await search(lookup.words)
      const unmatched = [...new Set(unmatchedWords(corpus, query))]
      // These words are the model's own, so they back no figure.
      const remarks = unmatched.length > 0 ? [`No document has: ${unmatched.join(', ')}`] : []
      const facts = printHits(hits, room - estimateLinesTokens(remarks)).join('\n')
      return { text: [...remarks, facts].join('\n'), facts }
    },
    /** The documents that a reply names by their keys, of those that the model was shown. */
    cited(sources: readonly string[], text: string, material: string): Citation[] {
      const named = new Set([...sources, ...(text.match(KEYS_IN_BRACKETS) ?? [])].join(' ').match(KEY))
      const visible = shown(material)
      const documents = compact([...named].map(byKey)).filter((document) => visible.includes(document))
      const query = parseQuery(text, corpus.indexes)
      return documents.slice(0, MOST.citations).flatMap((document) => {
        const [passage] = rankPassages(document.text, query)
        return passage ? { document, passage } : []
      })
    },
    /** The shown documents that a text may rest on. */
    behind(text: string, material: string): Document[] {
      const visible = shown(material)
      // One document of each index is enough to keep the text from whoever may not read that index.
      const firsts = corpus.indexes.map(({ items }) => visible.find(({ id }) => items.has(id)))
      const isNamed = ({ title, date }: Document): boolean =>
        overlap(title, text) >= 0.5 || (date !== undefined && text.includes(date))
      return visible.filter((each) => quotes.has(each.id) || firsts.includes(each) || isNamed(each))
    },
    /** What the model was shown of their texts. */
    quoted: (): QuotedDocument[] =>
      keyed.flatMap(({ id, title }) =>
        quotes.has(id) ? { title, text: [...(quotes.get(id) ?? [])].join('\n\n').replace(/^ {2}/gm, '') } : [],
      ),
    /** A model may write the keys into its text anyway, where they'd mean nothing to people. */
    withoutKeys: (text: string): string => (keyed.length > 0 ? text.replace(KEYS_IN_BRACKETS, '') : text),
  }
}
