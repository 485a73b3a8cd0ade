// Checks ids, names, links and relations across all content files.

import type { Comparison, Concept, Topic } from '../../../core/services/library.ts'
import { type Elsewhere, nameKey } from './entry.ts'
import type { ReportFault } from './faults.ts'
import type { Sections } from './sections.ts'
import type { Yaml } from './yaml.ts'

/** An entry as one file gives it, before it is known that the others are there. */
export interface EntryDraft<E> {
  readonly entry: E
  readonly links: Sections['links']
  /** As the front matter's own. May read the file again: it is asked only where there is a fault. */
  readonly lineOf: Yaml['lineOf']
  readonly report: ReportFault
}

type Drafts<T> = readonly EntryDraft<T>[]

/** Each entry's claim to its id, for `checkUnique`. */
const idClaims = (drafts: Drafts<{ readonly id: string }>): NameClaim[] =>
  drafts.map((draft) => [draft.entry.id, draft, undefined])

/** An alias may be no other entry's alias, and no other concept's title or id. */
function checkAliases(concepts: Drafts<Concept>, topics: Drafts<Topic>): void {
  const aliases = [...concepts, ...topics].flatMap((draft) =>
    draft.entry.aliases.map(
      (alias, index): NameClaim<Concept | Topic> => [nameKey(alias), draft, ['aliases', index]],
    ),
  )
  checkUnique(aliases, 'is an alias of another entry too')
  const owners = new Map<string, string>()
  for (const { entry } of concepts) {
    owners.set(nameKey(entry.title), entry.id)
    owners.set(nameKey(entry.id), entry.id)
  }
  for (const [alias, draft, path] of aliases) {
    const owner = owners.get(alias)
    if (owner !== undefined && owner !== draft.entry.id)
      draft.report(draft.lineOf(path ?? []), `the alias "${alias}" is the title or id of "${owner}"`)
  }
}

interface Ids {
  readonly concepts: ReadonlySet<string>
  readonly topics: ReadonlySet<string>
}

const isEntry = (id: string, ids: Ids): boolean => ids.concepts.has(id) || ids.topics.has(id)

/** Reports each topic, everyday name, broader entry or related entry of a concept that doesn't exist or doesn't fit. */
function checkConcept({ entry, lineOf, report }: EntryDraft<Concept>, ids: Ids): void {
  if (!ids.topics.has(entry.topic)) report(lineOf(['topic']), `there is no topic "${entry.topic}"`)
  const ownNames = new Set([entry.title, entry.id, ...entry.aliases].map(nameKey))
  for (const [index, name] of entry.everyday.entries())
    if (!ownNames.has(nameKey(name)))
      report(lineOf(['everyday', index]), `"${name}" is none of the names of this entry`)
  if (entry.broader !== undefined && !entry.related.includes(entry.broader))
    report(lineOf(['broader']), `"${entry.broader}" is none of the related entries`)
  for (const [index, id] of entry.related.entries()) {
    const path = entry.isShort ? ['nearest'] : ['related', index]
    if (!ids.concepts.has(id)) report(lineOf(path), `there is no concept "${id}"`)
    if (id === entry.id) report(lineOf(path), 'an entry is not related to itself')
  }
}

function checkTopic({ entry, lineOf, report }: EntryDraft<Topic>, ids: Ids): void {
  for (const [index, id] of entry.terms.entries())
    if (!ids.concepts.has(id)) report(lineOf(['terms', index]), `there is no concept "${id}"`)
}

function checkComparison({ entry, lineOf, report }: EntryDraft<Comparison>, ids: Ids): void {
  for (const [index, id] of entry.pair.entries())
    if (!isEntry(id, ids)) report(lineOf(['pair', index]), `there is no entry "${id}"`)
}

/** Reports each name that two entries claim, and each reference that leads nowhere. */
export function crossCheck(
  concepts: Drafts<Concept>,
  topics: Drafts<Topic>,
  comparisons: Drafts<Comparison>,
  elsewhere: Drafts<Elsewhere>,
): void {
  checkUnique(idClaims(concepts), 'is the id of another concept too')
  checkUnique(idClaims(topics), 'is the id of another topic too')
  checkUnique(idClaims(elsewhere), 'is the id of another field elsewhere too')
  checkUnique(
    comparisons.map((draft) => [[...draft.entry.pair].sort().join(' vs '), draft, ['pair']]),
    'is compared in another file too',
  )
  checkUnique(
    topics.filter(({ entry }) => entry.number > 0).map((draft) => [String(draft.entry.number), draft, ['number']]),
    'is the number of another topic too',
  )
  checkAliases(concepts, topics)

  const ids = {
    concepts: new Set(concepts.map(({ entry }) => entry.id)),
    topics: new Set(topics.map(({ entry }) => entry.id)),
  }
  for (const concept of concepts) checkConcept(concept, ids)
  for (const topic of topics) checkTopic(topic, ids)
  for (const comparison of comparisons) checkComparison(comparison, ids)
  for (const { links, report } of [...concepts, ...topics, ...comparisons])
    for (const { id, line } of links) if (!isEntry(id, ids)) report(line, `there is no entry "${id}"`)
}

/** What a file claims for itself alone, and the key of its front matter that does; undefined where the file's name does. */
type NameClaim<E = unknown> = readonly [string, EntryDraft<E>, readonly PropertyKey[] | undefined]

/** Reports each claim of a name after the first. */
function checkUnique(claims: readonly NameClaim[], problem: string): void {
  const first = new Map<string, EntryDraft<unknown>>()
  for (const [name, draft, path] of claims) {
    const other = first.get(name)
    if (other === undefined) first.set(name, draft)
    else draft.report(path ? draft.lineOf(path) : 1, `"${name}" ${other === draft ? 'stands twice' : problem}`)
  }
}
