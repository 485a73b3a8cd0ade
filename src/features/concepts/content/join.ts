// Merges a team's entries with ours. The team's name wins a clash, so an upgrade can't take a word away or stop the bot from starting.

import type { Concept, LibraryEntry, Topic } from '../../../core/services/library.ts'
import { allIdsOf, type Content, type Entries, nameKey } from './entry.ts'
import type { TeamDraft } from './team.ts'

type TeamDrafts = { readonly [K in Exclude<keyof Entries, 'systems'>]: readonly TeamDraft<Entries[K][number]>[] }

/** Holds the terms that name no topic. */
const OWN_TOPIC = 'team'

/**
 * Merges a team's entries with ours, which have been checked. A reference of theirs to an entry that doesn't exist is reported and
 * dropped.
 */
export function joinTeams(ours: Entries, theirs: TeamDrafts): Omit<Content, 'faults'> {
  const taken: string[] = []
  const concepts = settleClashes(ours.concepts, withoutRepeats(theirs.concepts), taken)
  const topics = settleClashes(ours.topics, withoutRepeats(theirs.topics), taken)
  const known = new Set([...concepts.all, ...ours.systems, ...topics.all].flatMap(allIdsOf))
  const conceptIds = new Set([...concepts.all, ...ours.systems].flatMap(allIdsOf))
  const topicIds = new Set(topics.all.map(({ id }) => id))

  for (const { links, report } of [...theirs.concepts, ...theirs.topics, ...theirs.comparisons])
    for (const { id, line } of links) if (!known.has(id)) report(line, `there is no entry "${id}" to link to`)

  /** Keeps the ids under a key of the front matter that exist, and reports the others. */
  const keepKnown = <E>({ lineOf, report }: TeamDraft<E>, key: string, ids: readonly string[], among = conceptIds) =>
    ids.filter((id) => {
      if (!among.has(id)) report(lineOf([key]), `"${key}" names "${id}", and there is no such entry`)
      return among.has(id)
    })
  const settledConcepts = concepts.theirs.map((draft): Concept => {
    const { broader, topic, ...entry } = draft.entry
    const [knownBroader] = keepKnown(draft, 'broader', broader === undefined ? [] : [broader])
    const [knownTopic] = keepKnown(draft, 'topic', topic === '' ? [] : [topic], topicIds)
    return {
      ...entry,
      topic: knownTopic ?? OWN_TOPIC,
      related: keepKnown(draft, 'related', entry.related).filter((id) => id !== entry.id),
      ...(knownBroader !== undefined && { broader: knownBroader }),
    }
  })
  const settledTopics = topics.theirs.map((draft): Topic => {
    const terms = keepKnown(draft, 'terms', draft.entry.terms)
    return { ...draft.entry, terms, headline: terms.length }
  })
  const needsTopic = settledConcepts.some(({ topic }) => topic === OWN_TOPIC) && !topicIds.has(OWN_TOPIC)
  const replaced = new Set([...concepts.replaced, ...topics.replaced])
  return {
    concepts: [...settledConcepts, ...concepts.ours],
    topics: [...settledTopics, ...(needsTopic ? [ownTopic(settledConcepts)] : []), ...topics.ours],
    comparisons: [
      ...theirs.comparisons
        .filter((draft) => keepKnown(draft, 'pair', draft.entry.pair, known).length === 2)
        .map(({ entry }) => entry),
      // What we say of a word is nothing that holds for the team's meaning of it.
      ...ours.comparisons.filter(({ pair }) => !pair.some((id) => replaced.has(id))),
    ],
    elsewhere: [...theirs.elsewhere.map(({ entry }) => entry), ...ours.elsewhere],
    systems: ours.systems,
    taken,
  }
}

/**
 * Reports and drops each of a team's entries whose id or title an earlier one has. If only an alias is taken, the entry just loses
 * that alias.
 */
function withoutRepeats<E extends LibraryEntry>(drafts: readonly TeamDraft<E>[]): readonly TeamDraft<E>[] {
  const owners = new Map<string, TeamDraft<E>>()
  const kept: TeamDraft<E>[] = []
  for (const draft of drafts) {
    const { id, title } = draft.entry
    const owner = owners.get(nameKey(id)) ?? owners.get(nameKey(title))
    if (owner) draft.report(1, `"${title}" is explained in ${owner.path} already`)
    else {
      owners.set(nameKey(id), draft).set(nameKey(title), draft)
      kept.push(draft)
    }
  }
  return kept.map((draft) => {
    const aliases = draft.entry.aliases.filter((alias, at) => {
      const owner = owners.getOrInsert(nameKey(alias), draft)
      if (owner !== draft)
        draft.report(draft.lineOf(['aliases', at]), `"${alias}" is a name in ${owner.path} already`)
      return owner === draft
    })
    return { ...draft, entry: { ...draft.entry, aliases } }
  })
}

/** Drops each of our entries whose id or title a team's entry has, and adds a line to `taken` for each name that we lose. */
function settleClashes<E extends LibraryEntry>(ours: readonly E[], theirs: readonly TeamDraft<E>[], taken: string[]) {
  const indexBy = (namesOf: (entry: E) => readonly string[]) =>
    new Map(theirs.flatMap((draft) => namesOf(draft.entry).map((name) => [nameKey(name), draft])))
  const byName = indexBy(({ title, id }) => [title, id])
  const claimed = indexBy(({ title, id, aliases }) => [title, id, ...aliases])
  const replacedBy = new Map<TeamDraft<E>, E[]>()
  const kept = ours.flatMap((entry): E[] => {
    const same = theirs.find((draft) => draft.entry.id === entry.id) ?? byName.get(nameKey(entry.title))
    if (same) {
      replacedBy.getOrInsert(same, []).push(entry)
      taken.push(`${same.path} is shown for "${same.entry.title}" in place of our entry`)
      return []
    }
    for (const name of new Set([entry.title, entry.id, ...entry.aliases].map(nameKey))) {
      const owner = claimed.get(name)
      if (owner) taken.push(`"${name}" means ${owner.path}, and no longer our entry "${entry.title}"`)
    }
    if (!claimed.has(nameKey(entry.id))) return [entry]
    // Buttons open an entry by its id, so it needs one that is its own.
    return [{ ...entry, id: `${entry.id}-in-general`, standsFor: allIdsOf(entry) }]
  })
  const drafts = theirs.map((draft) => {
    const replaced = replacedBy.get(draft) ?? []
    return { ...draft, entry: inPlaceOf(draft.entry, replaced) }
  })
  return {
    ours: kept,
    theirs: drafts,
    all: [...drafts.map(({ entry }) => entry), ...kept],
    replaced: [...replacedBy.values()].flat().map(({ id }) => id),
  }
}

/** A team's entry takes over the ids and the phrases of those that it replaces, and their topic if it names none. */
function inPlaceOf<E extends LibraryEntry>(entry: E, replaced: readonly E[]): E {
  const [first] = replaced
  if (!first) return entry
  return {
    ...entry,
    standsFor: [entry, ...replaced].flatMap(allIdsOf).filter((id) => id !== entry.id),
    asked: [...new Set([...entry.asked, ...replaced.flatMap(({ asked }) => asked)])],
    ...(entry.type === 'concept' && first.type === 'concept' && entry.topic === '' && { topic: first.topic }),
  }
}

/** The topic "Your own terms", for a team's concepts that name no topic. */
const ownTopic = (concepts: readonly Concept[]): Topic => {
  const terms = concepts.filter(({ topic }) => topic === OWN_TOPIC).map(({ id }) => id)
  return {
    type: 'topic',
    id: OWN_TOPIC,
    number: 0,
    title: 'Your own terms',
    line: 'What your team has written itself.',
    terms,
    headline: Math.min(terms.length, 5),
    aliases: [],
    words: [],
    asked: [],
    covers: [],
    why: [],
    start: [],
    mistakes: [],
    examples: [],
    questions: [],
    sources: [],
    reviewedOn: '',
    isTeams: true,
  }
}
