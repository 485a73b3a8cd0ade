// Reads a correction of an outage from outside its thread, logged or not. As a report, it would count the same outage twice.

import { type Call, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { Refusal } from '../../../core/refusal.ts'
import { ANOTHER } from '../../../sentences/cues.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { isOutageNumber, pointerIn } from '../../../values/pointer.ts'
import { namesIncident } from '../../../values/review/label-scope.ts'
import { wordSet } from '../../../values/scan/chat-words.ts'
import { matchesOf } from '../../../values/scan/patterns.ts'
import { scan } from '../../../values/scan/scan.ts'
import { words } from '../../../values/scan/words.ts'
import { findName, mentionsIn } from '../../../values/slo-names.ts'
import { blankOut } from '../../../values/values.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import type { Which } from '../../features/review/reading.ts'
import { loadUnloggedOutages } from '../../features/slo/pending/channel-list.ts'
import { analyse } from '../analyse.ts'
import type { Intent } from '../intent.ts'
import { mayAskToWrite } from '../slo/log.ts'
import { descriptionIn, isLoggedNumber, loadDescribed } from '../topic/described-outage.ts'
import { dayNamed } from './begin.ts'
import { changeIn, changeOptions } from './revise.ts'

const MARKS = wordSet('correction actually really sorry oops not instead only')
const VERBS = wordSet('was lasted took started began ended affected hit only')
const MOVES = wordSet('not instead actually move belongs')
const BESIDE_MOVE = wordSet('it was is on to of for about but sorry oops no correction please')

/** "Incident 3 was on search, not checkout". */
function moveCall({ text }: Message, { slos }: ReaderContext): Call | undefined {
  const { incident, rest } = pointerIn(text)
  if (!incident || !Number(incident)) return undefined
  const mentions = mentionsIn(rest, slos)
  const others = words(blankOut(rest, mentions))
  const isMove =
    others.some((word) => MOVES.has(word)) && others.every((word) => MOVES.has(word) || BESIDE_MOVE.has(word))
  const [right, other] = mentions.filter(({ from }, at) => {
    const lead = words(rest.slice(mentions[at - 1]?.to ?? 0, from))
    return !lead.includes('not') && !lead.includes('instead')
  })
  return isMove && right && !other ? sloCall('edit', { incident, move: rest.slice(right.from, right.to) }) : undefined
}

/** The length that a message takes back, in milliseconds. In "20 minutes, not 12", a bare number is minutes. */
function deniedLength(text: string): number | undefined {
  const denied = scan(text).find(({ from }) => text.slice(0, from).endsWith(' not '))
  if (denied?.kind === 'length') return 1000 * denied.value
  return denied?.kind === 'number' ? 60_000 * denied.value : undefined
}

/** The outages that fit all that a sentence says of one: its SLO, its day, its words and its old length. */
async function loadCorrected(subject: string, { text, names }: Message, readerContext: ReaderContext) {
  const length = deniedLength(text)
  const day = dayNamed(length ? text : subject, readerContext.clock)
  const described = descriptionIn(subject, readerContext).words
  // "Yesterday checkout was only down for 5 minutes" may be news.
  const isKnown = words(subject).includes('the') || subject.includes("'s ")
  // In "the outage actually lasted", the noun still ends its phrase.
  const phrase = subject
    .split(' ')
    .filter((word) => !MARKS.has(word))
    .join(' ')
  if (!length && !(isKnown && (day || described[0] || namesIncident(phrase)))) return []
  const name = findName(names[0] ?? '', readerContext.slos)?.name
  return loadDescribed({ name, words: described, day, length }, readerContext)
}

/** Whether a number is another outage's than that of the thread's review, which would take the new figures for its own. */
async function isOtherNumber(incident: string, readerContext: ReaderContext): Promise<boolean> {
  const { thread, context } = readerContext
  if (!isReview(thread)) return false
  if (Number(incident))
    return !thread.subject?.incidents.includes(Number(incident)) && isLoggedNumber(incident, readerContext)
  const outage = (await loadUnloggedOutages(context)).find(({ label }) => label === incident.toUpperCase())
  return !outage || outage.review !== thread.subject?.review
}

/** "The cache stampede only hit 30%". Throws a Refusal that offers the incidents if several fit. */
async function editCall(message: Message, given: ReaderContext): Promise<Call | undefined> {
  const { text, values } = message
  const verb = matchesOf(text, /\S+/g).find(([word]) => VERBS.has(word))
  if (!verb || values.length === 0 || ANOTHER.test(text)) return undefined
  const subject = text.slice(0, verb.index)
  const { incident = '' } = pointerIn(subject)
  const isNumbered = isOutageNumber(incident)
  const corrects = isNumbered ? await isOtherNumber(incident, given) : words(text).some((word) => MARKS.has(word))
  if (!corrects) return undefined
  const readerContext = { ...given, clock: await clockOf(given.context) }
  const change = changeIn(analyse(`it ${text.slice(verb.index)}`, readerContext), readerContext)
  if (!change) return undefined
  const edit = (which: Which): Call => sloCall('edit', { ...which, ...changeOptions(change, 'when') })
  if (isNumbered) return edit({ incident })
  const fitting = await loadCorrected(subject, message, readerContext)
  const choices = fitting.map(({ label, which }) => ({ label, call: edit(which) }))
  if (choices.length > 1) throw new Refusal('which-incident', 'Which incident should I correct?').offering(choices)
  return choices[0]?.call
}

export const CORRECT_LOGGED: Intent = {
  name: 'correct an outage from another thread',
  stage: 'label',
  catches: '/slo set api 99.9 || /slo set web 99.9 || /slo log api 12m || incident 1 was on web, not api',
  leaves: '/slo set api 99.9 || /slo set web 99.9 || /slo log api 12m || incident 1 hit web too',
  async propose(message, readerContext) {
    const { slos } = readerContext
    if (slos.length === 0 || message.asks || !mayAskToWrite(message)) return undefined
    const moved = moveCall(message, readerContext)
    if (moved) return { call: moved }
    const call = message.targets.length > 0 ? undefined : await editCall(message, readerContext)
    return call && { call }
  },
}
