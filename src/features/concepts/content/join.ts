// Merges a team's entries with ours. The team's name wins a clash, so an upgrade can't take a word away or stop the bot from starting.

import { type Concept, type Content, type Entries, type LibraryEntry, nameKey, type Topic } from './entry.ts'
import type { TeamDraft } from './team.ts'

type TeamDrafts = { readonly [K in Exclude<keyof Entries, 'systems'>]: readonly TeamDraft<Entries[K][number]>[] }

/** Holds the terms that name no topic. */
const OWN_TOPIC = 'team'

const idsOf = ({ id, standsFor = [] }: LibraryEntry): string[] => [id, ...standsFor]

/** `ours` has been checked. What a team's entry claims and isn't there is reported and left out. */
export function joinTeams(ours: Entries, theirs: TeamDrafts): Omit<Content, 'faults'> {
  const taken: string[] = []
  const concepts = besideOurs(ours.concepts, onlyFirst(theirs.concepts), taken)
  const topics = besideOurs(ours.topics, onlyFirst(theirs.topics), taken)
  const known = new Set([...concepts.all, ...ours.systems, ...topics.all].flatMap(idsOf))
  const isConcept = new Set([...concepts.all, ...ours.systems].flatMap(idsOf))
  const isTopic = new Set(topics.all.map(({ id }) => id))

  for (const { links, report } of [...theirs.concepts, ...theirs.topics, ...theirs.comparisons])
    for (const { id, line } of links) if (!known.has(id)) report(line, `there is no entry "${id}" to link to`)

  /** Those that are there; the others are reported. */
  const there = <E>({ lineOf, report }: TeamDraft<E>, key: string, ids: readonly string[], among = isConcept) =>
    ids.filter((id) => {
      if (!among.has(id)) report(lineOf([key]), `"${key}" names "${id}", and there is no such entry`)
      return among.has(id)
    })
  const settledConcepts = concepts.theirs.map((draft): Concept => {
    const { broader, topic, ...entry } = draft.entry
    const [wide] = there(draft, 'broader', broader === undefined ? [] : [broader])
    return {
      ...entry,
      topic: (topic !== '' && there(draft, 'topic', [topic], isTopic)[0]) || OWN_TOPIC,
      related: there(draft, 'related', entry.related).filter((id) => id !== entry.id),
      ...(wide !== undefined && { broader: wide }),
    }
  })
  const settledTopics = topics.theirs.map((draft): Topic => {
    const terms = there(draft, 'terms', draft.entry.terms)
    return { ...draft.entry, terms, headline: terms.length }
  })
  const needsTopic = settledConcepts.some(({ topic }) => topic === OWN_TOPIC) && !isTopic.has(OWN_TOPIC)
  const replaced = new Set([...concepts.replaced, ...topics.replaced])
  return {
    concepts: [...settledConcepts, ...concepts.ours],
    topics: [...settledTopics, ...(needsTopic ? [ownTopic(settledConcepts)] : []), ...topics.ours],
    comparisons: [
      ...theirs.comparisons
        .filter((draft) => there(draft, 'pair', draft.entry.pair, known).length === 2)
        .map(({ entry }) => entry),
      // What we say of a word is nothing that holds for the team's meaning of it.
      ...ours.comparisons.filter(({ pair }) => !pair.some((id) => replaced.has(id))),
    ],
    elsewhere: [...theirs.elsewhere.map(({ entry }) => entry), ...ours.elsewhere],
    systems: ours.systems,
    taken,
  }
}

/** Of a team's entries the first to claim an id or a title has it; an alias goes to the first too, and the entry stays. */
function onlyFirst<E extends LibraryEntry>(drafts: readonly TeamDraft<E>[]): readonly TeamDraft<E>[] {
  const owners = new Map<string, TeamDraft<E>>()
  const kept = drafts.filter((draft) => {
    const { id, title } = draft.entry
    const other = owners.get(nameKey(id)) ?? owners.get(nameKey(title))
    if (other) draft.report(1, `"${title}" is explained in ${other.path} already`)
    else for (const name of [id, title]) owners.set(nameKey(name), draft)
    return !other
  })
  return kept.map((draft) => {
    const aliases = draft.entry.aliases.filter((alias, at) => {
      const other = owners.get(nameKey(alias)) ?? draft
      if (other !== draft) draft.report(draft.lineOf(['aliases', at]), `"${alias}" is a name in ${other.path} already`)
      else owners.set(nameKey(alias), draft)
      return other === draft
    })
    return { ...draft, entry: { ...draft.entry, aliases } }
  })
}

/** Ours that has the same id or title gives way, and the team's is found where others refer to ours. */
function besideOurs<E extends LibraryEntry>(ours: readonly E[], theirs: readonly TeamDraft<E>[], taken: string[]) {
  const byName = new Map(
    theirs.flatMap((draft) => [draft.entry.title, draft.entry.id].map((name) => [nameKey(name), draft])),
  )
  const claimed = new Map(
    theirs.flatMap((draft) =>
      [draft.entry.title, draft.entry.id, ...draft.entry.aliases].map((name) => [nameKey(name), draft]),
    ),
  )
  const replacedBy = new Map<TeamDraft<E>, E[]>()
  const kept = ours.flatMap((entry): E[] => {
    const same = theirs.find((draft) => draft.entry.id === entry.id) ?? byName.get(nameKey(entry.title))
    if (same) {
      replacedBy.set(same, [...(replacedBy.get(same) ?? []), entry])
      taken.push(`${same.path} is shown for "${same.entry.title}" in place of our entry`)
      return []
    }
    for (const name of new Set([entry.title, entry.id, ...entry.aliases].map(nameKey))) {
      const owner = claimed.get(name)
      if (owner) taken.push(`"${name}" means ${owner.path}, and no longer our entry "${entry.title}"`)
    }
    if (!claimed.has(nameKey(entry.id))) return [entry]
    // Buttons open an entry by its id, so it needs one that is its own.
    return [{ ...entry, id: `${entry.id}-in-general`, standsFor: idsOf(entry) }]
  })
  const drafts = theirs.map((draft) => {
    const before = replacedBy.get(draft) ?? []
    const [first] = before
    if (!first) return draft
    const { entry } = draft
    return {
      ...draft,
      entry: {
        ...entry,
        standsFor: [entry, ...before].flatMap(idsOf).filter((id) => id !== entry.id),
        // People go on asking for it in the same words.
        asked: [...new Set([...entry.asked, ...before.flatMap(({ asked }) => asked)])],
        ...(entry.type === 'concept' && first.type === 'concept' && entry.topic === '' && { topic: first.topic }),
      },
    }
  })
  return {
    ours: kept,
    theirs: drafts,
    all: [...drafts.map(({ entry }) => entry), ...kept],
    replaced: [...replacedBy.values()].flat().map(({ id }) => id),
  }
}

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
