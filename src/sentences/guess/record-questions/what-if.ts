// Reads a what-if on the record: one more outage, another target, or an incident that went differently.

import { isDeepStrictEqual } from 'node:util'
import { type Arguments, budgetCall, type Call, sloCall } from '../../../core/call.ts'
import { type Candidate, orQuestionBack, questionCandidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import type { Question } from '../../../core/question.ts'
import { offersOf } from '../../../core/refusals.ts'
import { offer } from '../../../features/budgets/typed/offers.ts'
import { latestToHappen, refOf } from '../../../features/incidents/find.ts'
import { openReader } from '../../../features/record/reader.ts'
import { windowAsTyped } from '../../../features/slos/objective.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { SloRow } from '../../../store/schema.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { findName } from '../../../values/slo-names.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { unusedValues } from '../../../values/unused.ts'
import { blankOut, isShare, typedTarget } from '../../../values/values.ts'
import { LONGEST_SENTENCE } from '../../analyse.ts'
import { chanceOfMeaning, type Meaning, surelyMeans, WHAT_IFS } from '../../meanings/review.ts'
import type { Scene } from '../../message.ts'
import { questionOf } from '../../sum-facts/recall.ts'
import { hasOwnTarget, threadSlo } from '../../thread.ts'
import { releaseAsked } from '../../yes-or-no/question.ts'
import type { Intent } from '../intent.ts'
import { readFollowUp } from '../intents/in-thread.ts'
import { isRequest } from '../statement.ts'
import { incidentMeant, windowAsked } from './meant-incident.ts'
import { ONLY_GOES_ON } from './topic.ts'

type WhatIfOptions = Arguments<'slo', 'what-if'>

const supposes = hasAnyOf('if, suppose, assume, say that, hypothetically, imagine, would, afford, had it, had we')
const isFurther = hasAnyOf('another, again, one more, a second, further, additional, afford, next')
const isSooner = hasAnyOf('sooner, earlier, faster, quicker, shorter, less')
const isLater = hasAnyOf('later, longer, slower, more')
const isOfEnd = hasAnyOf('ended, over, recovered, fixed, resolved, back up, until, restored')
/** "Rolled back" is a step, and "been back" the end. */
const isBack = hasAnyOf('been back, was back, were back, come back, came back')
const hitsAll = hasAnyOf(
  'everybody, everyone, all users, all customers, all requests, all traffic, full outage, total outage',
)
const isOfOutage = hasAnyOf('down, outage, downtime, offline, incident, maintenance, blip, another')
const neverHappens = hasAnyOf('never happened, hadn t happened, not happened')
const COMPARES = /thing|against|instead|with|at /gi
const FACTORS = ['half as long', 'twice as long']

const LIKELY = 0.5
const means = (question: string, ...meanings: readonly Meaning[]): boolean =>
  chanceOfMeaning(question, meanings) > LIKELY

/**
 * What a length changes in a what-if: "10 minutes sooner" shortens the incident, "noticed after 2 minutes" moves its detection, and
 * "lasted 5 minutes" sets its length.
 */
function changeByLength({ text }: ScannedValue, question: string): WhatIfOptions | undefined {
  if (isSooner(question)) return { length: `${text} shorter` }
  if (isLater(question)) return { length: `${text} longer` }
  if (means(question, 'if-detected')) return { detected: `${text} after the start` }
  return means(question, 'if-lasted', 'if-ended') ? { length: text } : undefined
}

/** What the one value of a what-if changes: the impact, the length, or the time of the detection, of the end or of some step. */
function changeByValue(value: ScannedValue, question: string): WhatIfOptions | undefined {
  if (isShare(value)) return { share: value.text }
  if (value.kind === 'length') return changeByLength(value, question)
  if (value.kind !== 'time') return undefined
  if (means(question, 'if-detected')) return { detected: value.text }
  return isOfEnd(question) || isBack(question) ? { end: value.text } : { step: question, at: value.text }
}

/**
 * How a question imagines the thread's incident: "what if it had been twice as long?" gives that length. Undefined unless every value
 * has its part.
 */
function imaginedChange(values: readonly ScannedValue[], question: string): WhatIfOptions | undefined {
  const factor = FACTORS.find((each) => question.includes(each))
  if (factor) return unusedValues(values, { options: { factor } }).length === 0 ? { length: factor } : undefined
  const [value] = values
  if (value) return values.length === 1 ? changeByValue(value, question) : undefined
  if (neverHappens(question)) return { times: '0' }
  if (means(question, 'if-repeated')) return { times: '2' }
  if (means(question, 'if-detected') && !isSooner(question) && !isLater(question)) return { detected: 'start' }
  return hitsAll(question) ? { share: '100%' } : undefined
}

/**
 * The message's outage as one more on top of the record, as in "what if we're down another 20 minutes?". Undefined if any of it is
 * unclear.
 */
function furtherOutage({ report, masked }: Message): WhatIfOptions | undefined {
  const isWhole = report.outages.length > 0 && report.doubts.length + report.aside.length === 0 && !report.problem
  return isWhole && isOfOutage(masked) ? { another: printOutages(report.outages) } : undefined
}

/** "And for 99.95?" or "what about 30 minutes?" changes one value of the last what-if. */
function followUp(message: Message, { thread: { about, answered } }: Scene): WhatIfOptions | undefined {
  const { masked, values, targets, report } = message
  if (!about || answered !== 'error-budget' || values.length !== 1 || masked !== message.text) return undefined
  const isOnlyValue = ONLY_GOES_ON.test(blankOut(message.text, values).replace(COMPARES, ''))
  const supposesTarget = targets.length > 0 && supposes(masked)
  if (!isOnlyValue && !supposesTarget) return undefined
  const last = about.form === 'what-if' ? about.raw : { name: about.raw.name, period: about.raw.period }
  if (targets[0]) return { ...last, target: typedTarget(targets[0]) }
  // A new length only replaces a single tried outage. With several, which ";" separates, it's open which one is meant.
  const isLength = about.raw.another?.includes(';') === false && report.outages.length > 0 && !message.period
  return isLength ? { ...last, another: printOutages(report.outages) } : undefined
}

/** Applies a what-if with another end to the latest incident, since outside a review it can only be that one's. The answer names it. */
async function endOfLatestIncident(
  tried: WhatIfOptions | undefined,
  name: string | undefined,
  scene: Scene,
): Promise<WhatIfOptions | undefined> {
  const latest = tried?.end && (await latestToHappen(name, await openReader(scene.context)))
  return latest ? { ...tried, incident: refOf(latest) } : undefined
}

/** The options of `/slo what-if` for a message: "what if it had lasted 5 minutes?" gives that length and the incident. */
async function parseWhatIf(message: Message, scene: Scene): Promise<WhatIfOptions | undefined> {
  const { masked, names, targets, values } = message
  const period = windowAsked(message, scene)
  const meant = await incidentMeant(message, scene)
  const name = names[0] ?? threadSlo(scene.thread)
  const others = unusedValues(values, { taken: targets }).filter(({ kind }) => kind !== 'period')
  // The "one" of "one more time" is no value.
  const isRepeat = meant && means(masked, 'if-repeated') && !others.some(({ kind }) => kind === 'length')
  const triedValues = others.filter(
    (value) => (!meant || meant.rest.includes(value.text)) && (!isRepeat || isShare(value)),
  )
  const further = furtherOutage(message)
  const target = targets.map(typedTarget)[0]
  const another = further && { ...further, name, period, target }
  // Without an incident, an outage with a target of its own is a calculation.
  if (!meant && targets.length > 0) return undefined
  if (!meant) return another ?? endOfLatestIncident(imaginedChange(triedValues, masked), name, scene)
  // Beside an incident, the values of a further outage describe that new one, and don't change the incident.
  if (isFurther(masked) && triedValues.length > 0) return another
  const change = imaginedChange(triedValues, meant.rest)
  const isOnlyTarget = triedValues.length === 0 && targets.length > 0
  if (change || isOnlyTarget) return { ...change, ...meant.which, target, period }
  return another
}

/** Whether a request imagines something without saying "what if", as in "could we afford another 20 minutes?". */
function asksToSuppose(message: Message, { review }: Scene): boolean {
  const { masked, values } = message
  // "How many 5 minute outages could we afford?" is a calculation.
  if (!isRequest(message) || !supposes(masked) || masked.toLowerCase().includes('how many')) return false
  // "How much more can we afford?" imagines no outage.
  return !(review && values.every(({ kind }) => kind === 'period') && surelyMeans(masked, 'again', 'left'))
}

const UNCLEAR = "I can't tell what to try, so I've changed nothing. Give me another length, percentage or target."

/** Reads a what-if on the record, such as "what if it had lasted 5 minutes?", or a follow-up on the last one. */
export const WHAT_IF: Intent<Scene> = {
  stage: 'follow-up',
  async propose(message, scene) {
    const { slos, review, thread } = scene
    const { text, masked } = message
    if ((slos.length === 0 && !review) || text.length > LONGEST_SENTENCE) return undefined
    if (hasOwnTarget(message, thread) && !review) return undefined
    const opensWhatIf = masked.toLowerCase().includes('what if') || (review && surelyMeans(masked, ...WHAT_IFS))
    const isAsked = opensWhatIf || asksToSuppose(message, scene)
    const deploy = releaseAsked(message) === 'deploy' ? 'yes' : undefined
    const changed = followUp(message, scene)
    const onSum = !changed && !deploy && (await followUpOnTriedSum(message, scene))
    if (onSum) return onSum
    const tried = changed ?? (isAsked ? await parseWhatIf(message, scene) : undefined)
    if (tried) return { call: sloCall('what-if', { deploy, ...tried }), isCertain: true }
    if (review && opensWhatIf) throw new Refusal('left-over', UNCLEAR, '/slo what-if length=20m')
    return undefined
  },
}

/** If the thread's last answer only tried further outages on a saved SLO, gives that SLO and the same question as a plain calculation. */
function lastWhatIfAsSum({
  thread: { about, answered },
  review,
  slos,
  clock,
}: Scene): { slo: SloRow; question: Question } | undefined {
  if (review || answered !== 'error-budget' || about?.form !== 'what-if') return undefined
  const { name, another: outages, target, period, deploy: _, ...others } = about.raw
  const slo = name === undefined && slos.length === 1 ? slos[0] : findName(name ?? '', slos)
  // Any other option, such as an incident to change, has no counterpart in a plain calculation.
  if (!slo || !outages || Object.keys(others).length > 0) return undefined
  const sum = budgetCall('left', { target: target ?? slo.target, window: period ?? windowAsTyped(slo), outages })
  const question = questionOf(sum, clock)
  return question && { slo, question }
}

/** Turns a budget calculation into the same what-if on a saved SLO. Undefined if it has options that a what-if lacks. */
function asWhatIf({ form, raw }: Call, slo: SloRow): Call | undefined {
  const { outages: another, target = slo.target, window = windowAsTyped(slo), ...others } = raw
  if (!['left', 'observed'].includes(form) || !another || Object.keys(others).length > 0) return undefined
  return sloCall('what-if', {
    name: slo.name,
    another,
    target: Number.parseFloat(target) === Number(slo.target) ? undefined : target,
    period: window === windowAsTyped(slo) ? undefined : window,
  })
}

/** Goes on with a calculation that was tried on a saved SLO, so the record still counts. Undefined unless the message changes one of its numbers. */
async function followUpOnTriedSum(message: Message, scene: Scene): Promise<Candidate | undefined> {
  const { values, names, unquotedText } = message
  const tried = values.length > 0 ? lastWhatIfAsSum(scene) : undefined
  if (!tried || names.some((name) => findName(name, [tried.slo]) === undefined)) return undefined
  const { slo, question: before } = tried
  const candidate = await orQuestionBack(() => readFollowUp(unquotedText, scene.clock, before))
  if (candidate?.ask) {
    const choices = offersOf(candidate.ask).choices.flatMap(({ label, call }) => {
      const whatIf = call.form === 'left' && asWhatIf(call, slo)
      return whatIf ? { label, call: whatIf } : []
    })
    return choices.length > 0 ? { ...questionCandidate(offer(choices)), isCertain: true } : undefined
  }
  const after = candidate?.next?.question
  const call = after && !isDeepStrictEqual(after.facts, before.facts) && asWhatIf(candidate.call, slo)
  if (!call) return undefined
  const isMore = (after.facts.outages?.length ?? 0) > (before.facts.outages?.length ?? 0)
  // A further outage that is stated, not supposed, may be real, so the answer offers to count it.
  const newOutage = isMore && message.mood !== 'hypothetical' && call.raw.another?.split(';').at(-1)?.trim()
  return { call, isCertain: true, ...(newOutage && { also: offerToCount(slo.name, newOutage) }) }
}

/** Notes under a deploy verdict that it leaves out the downtime of the last what-if, and offers a button that includes it. */
export function withoutTriedSum(candidate: Candidate, _: Message, scene: Scene): Candidate {
  if (!['deploy', 'needs-freeze'].includes(candidate.call.form) || !lastWhatIfAsSum(scene)) return candidate
  const tried = sloCall('what-if', { ...scene.thread.about?.raw, deploy: 'yes' })
  const also = { question: "That's without the downtime in your last calculation.", label: 'With it', call: tried }
  return { ...candidate, also }
}

/** The note and the button that put an outage on the record, after it has only been tried. */
export const offerToCount = (name: string | undefined, when: string): NonNullable<Candidate['also']> => ({
  question: "I haven't counted that outage.",
  label: 'Count it',
  call: sloCall('tell', { name, when }),
})
