// Finds an alert's runbook by its link, and then by its exact name. The nearest name is another alert's, so it never counts.

import { compact } from '../../core/reply.ts'
import type { Document } from '../../core/services/documents.ts'
import { wordsIn } from '../../lib/format/phrases.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { termsOf } from '../../lib/search/terms.ts'
import { type Alert, type AlertLink, isAlertName, partsOfName, runsIn } from '../../values/alert-names.ts'
import { barePath, formatOf, isPostmortem, retirementOf } from './document.ts'
import { fieldsOf } from './front-matter.ts'
import { headingsOver, outlineOf, squeezed } from './outline.ts'
import { parseQuery } from './query.ts'
import { MOST_HITS } from './rank.ts'
import { type Corpus, documentsIn } from './readable.ts'
import { type DocumentHit, searchWithin } from './search.ts'
import { withAllTerms } from './search-index.ts'

export interface Runbook {
  readonly item: Document
  /** The index of the piece that it starts at. */
  readonly at: number
  /** Only its text has the alert's name, so it may be for one of several causes. */
  readonly isMention?: true
}

export interface AlertDocuments {
  /** The linked ones first. */
  readonly runbooks: readonly Runbook[]
  /** They have the alert's name or its link's path, but may be about something else. */
  readonly unsure: readonly Runbook[]
  /** The latest first. */
  readonly postmortems: readonly Document[]
  /** The names that have no runbook, as far as that can be told. */
  readonly missing: readonly string[]
  /** What earlier incidents may call the alert. If its title is only a summary, the linked runbook has its name. */
  readonly knownAs: readonly string[]
}

/** A site serves these under their folder's address. */
const FOLDER_PAGES = ['index', 'readme']
/** An address with one of these leads to a page, and not to a graph. */
const SITES = ['wiki', 'docs']
const MOST_READ = 30

/** "Payments/Restart/index.md" has the segments "payments" and "restart". */
function segmentsOf(path: string): string[] {
  const segments = compact(barePath(path).split('/').map(squeezed))
  return FOLDER_PAGES.includes(segments.at(-1) ?? '') ? segments.slice(0, -1) : segments
}

/** A page's folders and file name, and what it's called, without case and punctuation. */
const keysOf = cachePerObject((document: Document): { readonly segments: string[]; readonly names: string[] } => {
  const segments = segmentsOf(document.path)
  const aliases = fieldsOf(document.frontMatter, 'aliases')
    .flatMap((each) => each.split(','))
    .filter((each) => isAlertName(each.trim()))
  return { segments, names: compact([segments.at(-1), ...[document.title, ...aliases].map(squeezed)]) }
})

function decoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/**
 * Whether a text has the whole name. NodeDown isn't in NodeDownSoon. "Disk full" may be in any sentence, so its case counts too. One
 * word that may be a product's name has to stand in quotes, or before an alert's labels.
 */
export function hasName(text: string, name: string): boolean {
  if (squeezed(text) === squeezed(name)) return true
  const count = wordsIn(name).length
  if (count < 2 && !isAlertName(name))
    return [`“${name}”`, `"${name}"`, `\`${name}\``, `${name} (`].some((each) => text.includes(each))
  const isDistinct = count > 2 || !name.includes(' ')
  const words = (each: string): string =>
    ` ${((isDistinct ? each.toLowerCase() : each).match(/[\p{L}\p{N}_]+/gu) ?? []).join(' ')} `
  return words(text).includes(words(name))
}

/** Whether a heading is about the alert. A longer one may be about a variant, unless the name can only be an alert's. */
const isHeadedBy = (heading: string, name: string): boolean =>
  isAlertName(name) ? hasName(heading, name) : partsOfName(name).length > 1 && squeezed(heading) === squeezed(name)

const atTopOf = (item: Document): Runbook => ({ item, at: 0 })

const isCalled = (page: Document, name: string): boolean => keysOf(page).names.includes(squeezed(name))

const headingAt = (item: Document, matches: (heading: string) => boolean): number | undefined =>
  outlineOf(item).find(({ kind, section }) => kind === 'heading' && matches(section.heading))?.index

/** The current pages, if there are any. The same text in two places is one page. */
function preferCurrent(all: readonly Runbook[]): Runbook[] {
  const distinct = [...new Map(all.map((each) => [each.item.text, each])).values()]
  const live = distinct.filter(({ item }) => !retirementOf(item))
  return live.length > 0 ? live : distinct
}

/** The pages with this very address, or else those whose path ends most like it. Any site may have a page of the same name. */
function pagesAt(
  { address, isRunbook }: AlertLink,
  url: URL,
  all: readonly Document[],
): { pages: Document[]; isSure: boolean } {
  const bare = (link: string): string => link.replace(/\/?(?:#.*)?$/, '')
  const sameAddress = all.filter(({ link }) => link !== undefined && bare(link) === bare(address))
  if (sameAddress.length > 0) return { pages: sameAddress, isSure: true }
  const segments = segmentsOf(decoded(url.pathname))
  const named = all.filter((page) => keysOf(page).names.includes(segments.at(-1) ?? ''))
  const folder = segments.at(-2)
  const inFolder = named.filter((page) => folder !== undefined && keysOf(page).segments.at(-2) === folder)
  if (inFolder.length > 0) return { pages: inFolder, isSure: true }
  // payments/restart isn't search/restart, and a dashboard may be called like a page.
  const isOtherFolder = folder !== undefined && all.some((page) => keysOf(page).segments.at(-2) === folder)
  const isPage = isRunbook || formatOf(url.pathname) || SITES.some((word) => address.includes(word))
  return { pages: isPage && !isOtherFolder ? named : [], isSure: isRunbook }
}

interface Lookup {
  readonly sure?: Runbook | undefined
  readonly unsure: readonly Runbook[]
}

const onlyOne = (all: readonly Runbook[]): Lookup =>
  all.length === 1 ? { sure: all[0], unsure: [] } : { unsure: all }

/** Finds the page that a link leads to, and in it the section that its anchor or the alert names. */
function findByLink(link: AlertLink, names: readonly string[], all: readonly Document[]): Lookup {
  const url = URL.parse(link.address)
  if (!url) return { unsure: [] }
  const { pages: candidates, isSure } = pagesAt(link, url, all)
  const pages = preferCurrent(candidates.map(atTopOf))
  const item = onlyOne(pages).sure?.item
  if (!item || !isSure) return { unsure: pages }
  const anchor = squeezed(decoded(url.hash))
  const at =
    headingAt(item, (heading) => anchor !== '' && squeezed(heading) === anchor) ??
    headingAt(item, (heading) => names.some((name) => isHeadedBy(heading, name)))
  // If the anchor's section is gone, the top of the page may be about another alert.
  const isWhole = anchor === '' || [anchor, ...names.map(squeezed)].some((each) => keysOf(item).names.includes(each))
  return at !== undefined || isWhole ? onlyOne([{ item, at: at ?? 0 }]) : { unsure: pages }
}

/** The documents that have a name such as DiskFull, whole or in parts. */
function withWordsOf(name: string, { indexes }: Corpus): Document[] {
  const spellings = [name, partsOfName(name).join(' ')].map((spelling) => termsOf(spelling).join(' '))
  const documents = indexes.flatMap((index) =>
    spellings.flatMap((terms) => withAllTerms(index, terms).slice(0, MOST_READ)),
  )
  return [...new Set(documents)]
}

/** Whether a mention stands in another alert's runbook, or in a list of all alerts. */
function isAboutOtherAlert({ item, at }: Runbook, name: string): boolean {
  const piece = outlineOf(item)[at]
  const around = [item.title, fileName(item), ...headingsOver(piece)].join(' ')
  const isListed = piece?.kind === 'table' || piece?.text.includes(`[${name}](`) === true
  return isListed || wordsIn(around).some((word) => isAlertName(word) && !hasName(word, name))
}

/** Looks for a page called like the alert, then a heading, then a mention. That isn't sure if the alert links elsewhere. */
function findByName(
  name: string,
  all: readonly Document[],
  withWords: readonly Document[],
  linksElsewhere: boolean,
): Lookup {
  const pages = withWords.filter((page) => !isPostmortem(page))
  const called = all.filter((page) => isCalled(page, name) && !isPostmortem(page))
  const titled = new Set([...called, ...pages.filter((page) => isHeadedBy(page.title, name))])
  if (titled.size > 0) return onlyOne(preferCurrent([...titled].map(atTopOf)))

  const openAt = (findPiece: (page: Document) => number | undefined): Runbook[] =>
    pages.map((item) => ({ item, at: findPiece(item) ?? -1 })).filter(({ at }) => at >= 0)
  const sections = openAt((page) => headingAt(page, (heading) => isHeadedBy(heading, name)))
  if (sections.length > 0) return onlyOne(preferCurrent(sections))

  const mentions = preferCurrent(openAt((page) => outlineOf(page).find(({ text }) => hasName(text, name))?.index))
  const { sure } = onlyOne(mentions)
  if (sure && isAlertName(name) && !linksElsewhere && !isAboutOtherAlert(sure, name))
    return { sure: { ...sure, isMention: true }, unsure: [] }
  const withNameInTitle = pages.filter(({ title }) => runsIn(title, 2).map(squeezed).includes(squeezed(name)))
  return { unsure: [...withNameInTitle.map(atTopOf), ...mentions] }
}

const distinct = (all: readonly Runbook[]): Runbook[] => [
  ...new Map(all.map((each) => [`${each.item.id} ${each.at}`, each])).values(),
]

function findByGuess(guesses: readonly string[], all: readonly Document[]): Runbook[] {
  const keys = new Set(guesses.map(squeezed))
  const pages = all.filter((item) => keysOf(item).names.some((name) => keys.has(name)) && !isPostmortem(item))
  return preferCurrent(pages.map(atTopOf))
}

const fileName = ({ path }: Document): string => barePath(path).split('/').at(-1) ?? ''

export function documentsOfAlert({ names, guesses, links }: Alert, corpus: Corpus): AlertDocuments {
  const all = documentsIn(corpus)
  const linked = links.map((link) => findByLink(link, names, all))
  const byLinks = distinct(compact(linked.map(({ sure }) => sure)))
  const linksElsewhere = byLinks.length === 0 && links.some(({ isRunbook }) => isRunbook)
  // If the alert only has a summary for a title, the file name of its linked runbook may be its real name.
  const linkedNames = names.some(isAlertName) ? [] : byLinks.map(({ item }) => fileName(item)).filter(isAlertName)
  const knownAs = [...new Set([...linkedNames, ...names])]
  const withWords = new Map(knownAs.map((name) => [name, withWordsOf(name, corpus)]))
  const named = names.map((name) => ({ name, ...findByName(name, all, withWords.get(name) ?? [], linksElsewhere) }))
  const postmortems = [...withWords].flatMap(([name, items]) =>
    items.filter((item) => isPostmortem(item) && hasName(`${item.title}\n${item.text}`, name)),
  )
  // Each alert has one link, which outranks its name.
  const unlinked = byLinks.length >= names.length ? [] : named
  const isLinked = ({ item, at }: Runbook): boolean =>
    byLinks.some((each) => each.item === item && (at === 0 || each.at === at))
  const byNames = compact(unlinked.map(({ sure }) => sure)).filter((runbook) => !isLinked(runbook))
  const notFound = unlinked.filter(({ sure, unsure }) => !sure && unsure.length === 0).map(({ name }) => name)
  // If a linked runbook fits none of the names, it could be any alert's, so no name is reported as missing.
  const linksMatchNames = byLinks.every(({ item }) => named.some(({ sure }) => sure?.item === item))
  return {
    runbooks: distinct([...byLinks, ...byNames]),
    unsure: distinct([...findByGuess(guesses, all), ...[...linked, ...named].flatMap(({ unsure }) => unsure)]),
    postmortems: [...new Set(postmortems)].sort((a, b) => (b.date ?? '').localeCompare(a.date ?? '')),
    knownAs,
    missing: linksMatchNames ? notFound : [],
  }
}

/** An alert's runbooks and postmortems as the hits of a search, each with the passages of its section first. */
export function hitsOfAlert(alert: Alert, corpus: Corpus): DocumentHit[] {
  const { runbooks, postmortems } = documentsOfAlert(alert, corpus)
  return [...runbooks, ...postmortems.map(atTopOf)].slice(0, MOST_HITS).flatMap(({ item, at }) => {
    const words = [...headingsOver(outlineOf(item)[at]).slice(-1), ...alert.names.slice(0, 1)].join(' ')
    return searchWithin(item, parseQuery(words, corpus.indexes)).map((hit) => ({ ...hit, at }))
  })
}
