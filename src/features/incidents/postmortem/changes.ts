// Tells what has changed in a review since its postmortem was written. It's all pure.

import { digestOf } from '../../../core/buttons.ts'
import { oneLine, shortened } from '../../../lib/format/text.ts'
import { firstIdOf } from '../../../store/action-progress.ts'
import { fieldFacts, filledFields } from '../../../store/incident-fields.ts'
import type { Entry, Incident, Postmortem } from '../../../store/record.ts'
import { dateTimeText } from '../../../values/time.ts'
import { figuresText } from '../../record/describe.ts'
import { entryTitle, FIELDS } from '../../record/entry-kinds.ts'
import { type Reader, type SeenReview, sloOf } from '../../record/reader.ts'
import { entryText } from '../entries/describe.ts'
import type { Kept } from './kept.ts'

const LONGEST_VALUE = 120
const WORDS_GO = ', so the sentences with its words go within 30 days'

interface Item {
  readonly id: string
  readonly name: string
  readonly digest: string
  /** What it says now. */
  readonly value: string
}

/**
 * Stored postmortems have this digest, so its input mustn't change. It has a place for the severity and the lead. Any other field only
 * counts once it has a value, or declaring one would make every postmortem look outdated.
 */
function incidentDigest(incident: Incident, slo: string | undefined): string {
  const { phases, failed, counts, severity, lead, note, isLogged } = incident
  const others = filledFields({ ...incident, severity: null, lead: null })
  const facts = [severity, lead && `led by ${lead}`, !isLogged && 'unconfirmed', note]
  return digestOf([phases, failed, counts, slo, facts, ...Object.entries(others).sort()])
}

function incidentItem(incident: Incident, reader: Reader): Item {
  const { id, number, note, isLogged } = incident
  const facts = [figuresText(incident, reader.clock), ...fieldFacts(incident), !isLogged && 'unconfirmed', note]
  return {
    id,
    name: `#${number}`,
    digest: incidentDigest(incident, sloOf(incident, reader)?.id),
    value: facts.filter(Boolean).join(', '),
  }
}

function entryItem(entry: Entry, reader: Reader): Item {
  const { id, kind, number, text, happenedAt, isDone, owner, due, ticket } = entry
  const detection = kind === 'detected' && happenedAt !== null && dateTimeText(happenedAt, reader.clock.zone)
  return {
    id,
    name: FIELDS.includes(kind) ? entryTitle(kind) : `${entryTitle(kind)} ${number}`,
    digest: digestOf([kind, text, happenedAt, isDone, owner, due, ticket]),
    value: detection || entryText(entry, reader),
  }
}

function itemsOf({ incidents, entries }: SeenReview, reader: Reader): Item[] {
  const sorted = entries.filter((entry) => entry.kind !== 'unsorted')
  return [...incidents.map((each) => incidentItem(each, reader)), ...sorted.map((entry) => entryItem(entry, reader))]
}

export const basisOf = (seen: SeenReview, reader: Reader): Postmortem['basis'] =>
  Object.fromEntries(itemsOf(seen, reader).map(({ id, name, digest }) => [id, [name, digest]]))

/** One sentence for each incident or entry that is new, different or gone. What's hidden from the reader isn't gone. */
export function changesSince({ basis, quotes }: Postmortem, { seen, hidden }: Kept, reader: Reader): string[] {
  const items = itemsOf(seen, reader)
  const changed = items
    .filter(({ id, digest }) => basis[id]?.[1] !== digest && !(basis[id] && hidden.has(id)))
    .map(
      ({ id, name, value }) => `${name} is ${basis[id] ? 'now' : 'new'}: ${shortened(oneLine(value), LONGEST_VALUE)}`,
    )
  const gone = Object.entries(basis).filter(([id]) => !hidden.has(id) && !items.some((item) => item.id === id))
  const present = new Set(items.map(firstIdOf))
  const takesWords = (id: string): boolean => id in quotes && !present.has(firstIdOf({ id }))
  return [...changed, ...gone.map(([id, [name]]) => `${name} has been removed${takesWords(id) ? WORDS_GO : ''}`)]
}
