// A review's card: its figures, cost, main entries and gaps at a glance.

import type { Choice } from '../../../core/call.ts'
import { type Block, bold, compact, list, type Reply, smallText, spans, text } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { capitalized, listText, oneLine, shortened } from '../../../lib/format/text.ts'
import { fieldFacts, fieldsOf } from '../../../store/incident-fields.ts'
import type { Incident } from '../../../store/record.ts'
import { countedText, incidentName, serviceOf } from '../../record/describe.ts'
import { LESSONS } from '../../record/entry-kinds.ts'
import type { Reader, SeenReview } from '../../record/reader.ts'
import { isRunning, lacksEnd } from '../../record/size.ts'
import { earlierOutageText, findRepeated, repeatChoice } from '../earlier.ts'
import { entryText } from '../entries/describe.ts'
import { stateText } from '../postmortem/state.ts'
import { type ReviewJson, reviewJson } from './json.ts'
import { sliceLine } from './measured.ts'
import {
  actionsText,
  causeText,
  costSentences,
  detectionText,
  durationText,
  impactsText,
  labelledText,
  titleOf,
  whenText,
} from './story.ts'
import { entriesOf, gapsText, unreadText, type View, viewOf } from './view.ts'

const MOST_ACTIONS = 5
const MOST_INCIDENTS = 10

function stateOf(incident: Incident, now: number): string {
  if (isRunning(incident, now)) return 'running'
  return lacksEnd(incident, now) ? 'end unknown' : 'ended'
}

const BETWEEN = ' · '

/** How an incident's row on a card begins. */
export const cardHead = (incident: Incident, reader: Reader): string =>
  `${capitalized(incidentName(incident, reader))}${BETWEEN}`

/** An incident's two rows on a card: "#3 on checkout · SEV2 · ended · 47 minutes", and then its times and impact. */
function incidentText(incident: Incident, { reader }: View): string {
  const { isLogged, counts } = incident
  const { severity, ...others } = fieldsOf(incident)
  const facts = compact([
    severity,
    !isLogged && 'unconfirmed',
    counts !== 'yes' && counts,
    stateOf(incident, reader.now),
    // A standing card isn't edited as time passes, so a growing length would soon be wrong.
    !isRunning(incident, reader.now) && durationText(incident, reader.now),
    ...fieldFacts(others),
  ])
  const when = capitalized(whenText(incident, reader.clock))
  const details = compact([when, `at ${impactsText(incident)}`, countedText(incident, reader.clock)])
  return `${cardHead(incident, reader)}${facts.join(BETWEEN)}\n${details.join(', ')}.`
}

/** How many actions are open, and the first few of those. */
function actionBlocks(view: View): Block[] {
  const open = entriesOf(view, 'action').filter(({ isDone }) => !isDone)
  const shown = open.slice(0, MOST_ACTIONS).map((entry) => ({ ...entry, text: shortened(oneLine(entry.text), 150) }))
  const rows = shown.map((entry) => spans(entryText(entry, view.reader, view.history)))
  const counts = actionsText(view)
  return compact([counts && text(counts), rows.length > 0 && list(rows)])
}

/** Such as "4 timeline entries · 1 lesson". */
function countsText(view: View): string {
  const events = entriesOf(view, 'timeline').length
  const lessons = entriesOf(view, ...LESSONS).length
  return compact([
    events > 0 && plural(events, 'timeline entry', 'timeline entries'),
    lessons > 0 && plural(lessons, 'lesson'),
  ]).join(BETWEEN)
}

/**
 * Whether all that's known of it comes from a model that watched a channel. People may then have said all that seems to be
 * missing, since their words are only stored once it's logged.
 */
const isOnlyFromModel = ({ incidents, entries }: View): boolean =>
  entries.length === 0 &&
  incidents.length > 0 &&
  incidents.every(({ isLogged, toldBy }) => !isLogged && toldBy === 'model')

/** Such as " (also search)", if the title names some of the outage's services and would hide those that have joined it. */
function servicesBeyondTitle({ title = '', incidents, reader }: View): string | false {
  const names = compact([...new Set(incidents.map((each) => serviceOf(each, reader)))])
  const unnamed = names.filter((name) => !title.toLowerCase().includes(name.toLowerCase()))
  const namesSome = unnamed.length > 0 && unnamed.length < names.length
  return namesSome && ` (also ${listText(unnamed.slice(0, MOST_INCIDENTS))})`
}

/** Whether a cause has no author, because watching found it. Nobody then got the reply that names a similar outage, so the card has to. */
const hasCauseFromWatching = (view: View): boolean => entriesOf(view, 'cause').some(({ setBy }) => setBy === '')

export interface Card {
  readonly reply: Reply<ReviewJson>
  /** The id of the earlier review that it tells of. */
  readonly earlier: string | undefined
  /** Records that it repeats that one, unless somebody has. */
  readonly repeat: Choice | undefined
  readonly costs: View['costs']
}

/** Renders a review's card without its buttons, and returns what the caller needs to make those. */
export async function cardOf(seen: SeenReview, reader: Reader): Promise<Card> {
  const view = await viewOf(seen, reader)
  const { incidents } = view
  const [earlier] = view.repeated || hasCauseFromWatching(view) ? await findRepeated(view) : []
  const paragraphs = [
    [
      ...incidents.slice(0, MOST_INCIDENTS).map((each) => incidentText(each, view)),
      incidents.length > MOST_INCIDENTS && `And ${plural(incidents.length - MOST_INCIDENTS, 'more incident')}.`,
      detectionText(view),
    ],
    costSentences(view),
    [labelledText(entriesOf(view, 'impact')), causeText(view), labelledText(entriesOf(view, 'fix'))],
    [earlier && earlierOutageText(earlier, view.reader)],
  ]
  const missing = isOnlyFromModel(view) ? unreadText(view) : gapsText(view)
  const reply: Card['reply'] = {
    blocks: [
      text(bold(titleOf(view)), servicesBeyondTitle(view)),
      ...compact(paragraphs.map((rows) => compact(rows).join('\n'))).map((paragraph) => text(paragraph)),
      ...(await sliceLine(view)),
      ...actionBlocks(view),
      ...smallText(countsText(view)),
      ...smallText(compact([stateText(view.postmortem), missing]).join(' ')),
    ],
    answer: await reviewJson('card', view),
    look: 'card',
  }
  const repeat = earlier && !earlier.isRecorded && incidents[0] ? repeatChoice(incidents[0], earlier) : undefined
  return { reply, earlier: earlier?.incident.review, repeat, costs: view.costs }
}
