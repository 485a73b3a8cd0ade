// Finds an alert's runbook by its link, and then by its exact name. The nearest name is another alert's, so it never counts.

import { compact } from '../../core/reply.ts'
import { wordsIn } from '../../lib/format/phrases.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { termsOf } from '../../lib/search/terms.ts'
import { type Alert, type AlertLink, isAlertName, partsOfName, runsIn } from '../../values/alert-names.ts'
import type { Document } from './document.ts'
import { barePath, formatOf } from './formats.ts'
import { fieldsOf } from './front-matter.ts'
import { isPostmortem } from './genre.ts'
import { headingsOver } from './locate.ts'
import { outlineOf, squeezed } from './outline.ts'
import { parseQuery } from './query.ts'
import { MOST_HITS } from './rank.ts'
import { type Corpus, documentsIn } from './readable.ts'
import { retirementOf } from './retired.ts'
import { type DocumentHit, searchWithin } from './search.ts'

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
  /** The links that lead to one of the runbooks. */
  readonly matchedLinks: readonly AlertLink[]
  /** What earlier incidents may call the alert. If its title is only a summary, the linked runbook has its name. */
  readonly knownAs: readonly string[]
}

/** A site serves these under their folder's address. */
const FOLDER_PAGES = ['index', 'readme']
/** An address with one of these leads to a page, and not to a graph. */
const SITES = ['wiki', 'docs']
const MOST_READ = 30

function stepsOf(path: string): string[] {
  const steps = compact(barePath(path).split('/').map(squeezed))
  return FOLDER_PAGES.includes(steps.at(-1) ?? '') ? steps.slice(0, -1) : steps
}

/** A page's folders and file name, and what it's called, without case and punctuation. */
const keysOf = cachePerObject((document: Document): { readonly steps: string[]; readonly names: string[] } => {
  const steps = stepsOf(document.path)
  const aliases = fieldsOf(document.frontMatter, 'aliases')
    .flatMap((each) => each.split(','))
    .filter((each) => isAlertName(each.trim()))
  return { steps, names: compact([steps.at(-1), ...[document.title, ...aliases].map(squeezed)]) }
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

/** A longer heading or title may be about a variant, unless the name can only be the alert's. */
const isHeadedBy = (heading: string, name: string): boolean =>
  isAlertName(name) ? hasName(heading, name) : partsOfName(name).length > 1 && squeezed(heading) === squeezed(name)

const headingAt = (item: Document, isIt: (heading: string) => boolean): number | undefined =>
  outlineOf(item).find(({ kind, section }) => kind === 'heading' && isIt(section.heading))?.index

/** The current pages, if there are any. The same text in two places is one page. */
function current(all: readonly Runbook[]): Runbook[] {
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
  const own = all.filter(({ link }) => link !== undefined && bare(link) === bare(address))
  if (own.length > 0) return { pages: own, isSure: true }
  const steps = stepsOf(decoded(url.pathname))
  const named = all.filter((each) => keysOf(each).names.includes(steps.at(-1) ?? ''))
  const folder = steps.at(-2)
  const inFolder = named.filter((each) => folder !== undefined && keysOf(each).steps.at(-2) === folder)
  if (inFolder.length > 0) return { pages: inFolder, isSure: true }
  // payments/restart isn't search/restart, and a dashboard may be called like a page.
  const isOtherFolder = folder !== undefined && all.some((each) => keysOf(each).steps.at(-2) === folder)
  const isPage = isRunbook || formatOf(url.pathname) || SITES.some((word) => address.includes(word))
  return { pages: isPage && !isOtherFolder ? named : [], isSure: isRunbook }
}

interface Found {
  readonly sure?: Runbook | undefined
  readonly unsure: readonly Runbook[]
}

const onlyOne = (all: readonly Runbook[]): Found => (all.length === 1 ? { sure: all[0], unsure: [] } : { unsure: all })

function byLink(link: AlertLink, names: readonly string[], all: readonly Document[]): Found {
  const url = URL.parse(link.address)
  if (!url) return { unsure: [] }
  const { pages: found, isSure } = pagesAt(link, url, all)
  const pages = current(found.map((item) => ({ item, at: 0 })))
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

function withWordsOf(name: string, { indexes }: Corpus): Document[] {
  const terms = termsOf(partsOfName(name).join(' ')).join(' ')
  const whole = termsOf(name).join(' ')
  const found = indexes.flatMap((index) =>
    [whole, terms]
      .flatMap((each) => index.search(each, { combineWith: 'AND' }).slice(0, MOST_READ))
      .map(({ id }) => index.items.get(id)),
  )
  return compact([...new Set(found)])
}

/** Another alert's runbook may mention this one, and so may a list of all alerts. */
function isAboutOther({ item, at }: Runbook, name: string): boolean {
  const piece = outlineOf(item)[at]
  const around = [item.title, fileName(item), ...headingsOver(piece)].join(' ')
  const isListed = piece?.kind === 'table' || piece?.text.includes(`[${name}](`) === true
  return isListed || wordsIn(around).some((word) => isAlertName(word) && !hasName(word, name))
}

/** @param linksAway the alert says that its runbook is another page, so one that only mentions it isn't sure */
function byName(name: string, all: readonly Document[], withWords: readonly Document[], linksAway: boolean): Found {
  const isNamed = (item: Document): boolean =>
    keysOf(item).names.includes(squeezed(name)) || isHeadedBy(item.title, name)
  const pages = withWords.filter((item) => !isPostmortem(item))
  const where = (find: (item: Document) => number | undefined): Runbook[] =>
    pages.map((item) => ({ item, at: find(item) ?? -1 })).filter(({ at }) => at >= 0)
  const candidates = new Set([...all.filter((item) => keysOf(item).names.includes(squeezed(name))), ...pages])
  const named = [...candidates].filter((item) => isNamed(item) && !isPostmortem(item)).map((item) => ({ item, at: 0 }))
  const headed = named.length > 0 ? named : where((item) => headingAt(item, (heading) => isHeadedBy(heading, name)))
  if (headed.length > 0) return onlyOne(current(headed))
  const spaced = where(({ title }) => (runsIn(title, 2).map(squeezed).includes(squeezed(name)) ? 0 : undefined))
  const mentions = current(where((item) => outlineOf(item).find(({ text }) => hasName(text, name))?.index))
  const { sure } = onlyOne(mentions)
  const isIt = sure && isAlertName(name) && !linksAway && !isAboutOther(sure, name)
  return isIt ? { sure: { ...sure, isMention: true }, unsure: [] } : { unsure: [...spaced, ...mentions] }
}

const distinct = (all: readonly Runbook[]): Runbook[] => [
  ...new Map(all.map((each) => [`${each.item.id} ${each.at}`, each])).values(),
]

function byGuess(guesses: readonly string[], all: readonly Document[]): Runbook[] {
  const keys = new Set(guesses.map(squeezed))
  const pages = all.filter((item) => keysOf(item).names.some((name) => keys.has(name)) && !isPostmortem(item))
  return current(pages.map((item) => ({ item, at: 0 })))
}

const fileName = ({ path }: Document): string => barePath(path).split('/').at(-1) ?? ''

export function documentsOfAlert({ names, guesses, links }: Alert, corpus: Corpus): AlertDocuments {
  const all = documentsIn(corpus)
  const linked = links.map((link) => byLink(link, names, all))
  const byLinks = distinct(compact(linked.map(({ sure }) => sure)))
  const linksAway = byLinks.length === 0 && links.some(({ isRunbook }) => isRunbook)
  const linkedNames = names.some(isAlertName) ? [] : byLinks.map(({ item }) => fileName(item)).filter(isAlertName)
  const knownAs = [...new Set([...linkedNames, ...names])]
  const withWords = new Map(knownAs.map((name) => [name, withWordsOf(name, corpus)]))
  const named = names.map((name) => ({ name, ...byName(name, all, withWords.get(name) ?? [], linksAway) }))
  const postmortems = [...withWords].flatMap(([name, items]) =>
    items.filter((item) => isPostmortem(item) && hasName(`${item.title}\n${item.text}`, name)),
  )
  // Each alert has one link, which outranks its name.
  const rest = byLinks.length >= names.length ? [] : named
  const byNames = compact(rest.map(({ sure }) => sure)).filter(
    ({ item, at }) => !byLinks.some((each) => each.item === item && (at === 0 || each.at === at)),
  )
  const isPaired = byLinks.every(({ item }) => named.some(({ sure }) => sure?.item === item))
  return {
    runbooks: distinct([...byLinks, ...byNames]),
    unsure: distinct([...byGuess(guesses, all), ...[...linked, ...named].flatMap(({ unsure }) => unsure)]),
    postmortems: [...new Set(postmortems)].sort((a, b) => (b.date ?? '').localeCompare(a.date ?? '')),
    matchedLinks: links.filter((_, at) => linked[at]?.sure),
    knownAs,
    missing: isPaired ? rest.filter(({ sure, unsure }) => !sure && unsure.length === 0).map(({ name }) => name) : [],
  }
}

/** An alert's runbooks and postmortems as the hits of a search, each with the passages of its section first. */
export function hitsOfAlert(alert: Alert, corpus: Corpus): DocumentHit[] {
  const { runbooks, postmortems } = documentsOfAlert(alert, corpus)
  return [...runbooks, ...postmortems.map((item) => ({ item, at: 0 }))].slice(0, MOST_HITS).flatMap(({ item, at }) => {
    const words = [...headingsOver(outlineOf(item)[at]).slice(-1), ...alert.names.slice(0, 1)].join(' ')
    return searchWithin(item, parseQuery(words, corpus.indexes)).map((hit) => ({ ...hit, at }))
  })
}
