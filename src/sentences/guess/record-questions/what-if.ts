// Reads a what-if on the record: one more outage, another target, or an incident that went differently.

import { type Arguments, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/message.ts'
import { latestToHappen, refOf } from '../../../features/incidents/find.ts'
import { openReader } from '../../../features/record/reader.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { printOutages } from '../../../values/outage/print.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { unusedValues } from '../../../values/unused.ts'
import { blankOut, isShare, typedTarget } from '../../../values/values.ts'
import { LONGEST_SENTENCE } from '../../analyse.ts'
import { chanceOfMeaning, type Meaning, surelyMeans, WHAT_IFS } from '../../meanings/review.ts'
import type { Scene } from '../../message.ts'
import { hasOwnTarget, threadSlo } from '../../thread.ts'
import { releaseAsked } from '../../yes-or-no/question.ts'
import type { Intent } from '../intent.ts'
import { isRequest } from '../statement.ts'
import { incidentMeant, windowAsked } from './meant-incident.ts'
import { ONLY_GOES_ON } from './query.ts'
import { followUpOnTriedSum } from './tried-sum.ts'

type Tried = Arguments<'slo', 'what-if'>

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
const means = (said: string, ...meanings: readonly Meaning[]): boolean => chanceOfMeaning(said, meanings) > LIKELY

function withLength({ text }: ScannedValue, said: string): Tried | undefined {
  if (isSooner(said)) return { length: `${text} shorter` }
  if (isLater(said)) return { length: `${text} longer` }
  if (means(said, 'if-detected')) return { detected: `${text} after the start` }
  return means(said, 'if-lasted', 'if-ended') ? { length: text } : undefined
}

function withValue(value: ScannedValue, said: string): Tried | undefined {
  if (isShare(value)) return { share: value.text }
  if (value.kind === 'length') return withLength(value, said)
  if (value.kind !== 'time') return undefined
  if (means(said, 'if-detected')) return { detected: value.text }
  return isOfEnd(said) || isBack(said) ? { end: value.text } : { step: said, at: value.text }
}

/** How the thread's incident is imagined. Undefined unless every value has its part. */
function changeIn(values: readonly ScannedValue[], said: string): Tried | undefined {
  const factor = FACTORS.find((each) => said.includes(each))
  if (factor) return unusedValues(values, { options: { factor } }).length === 0 ? { length: factor } : undefined
  const [value] = values
  if (value) return values.length === 1 ? withValue(value, said) : undefined
  if (neverHappens(said)) return { times: '0' }
  if (means(said, 'if-repeated')) return { times: '2' }
  if (means(said, 'if-detected') && !isSooner(said) && !isLater(said)) return { detected: 'start' }
  return hitsAll(said) ? { share: '100%' } : undefined
}

function furtherOutage({ report, masked }: Message): Tried | undefined {
  const isWhole = report.outages.length > 0 && report.doubts.length + report.aside.length === 0 && !report.problem
  return isWhole && isOfOutage(masked) ? { another: printOutages(report.outages) } : undefined
}

/** "And for 99.95?" or "what about 30 minutes?" changes one value of the last what-if. */
function followUp(message: Message, { thread: { about, answered } }: Scene): Tried | undefined {
  const { masked, values, targets, report } = message
  const goesOn =
    answered === 'error-budget' &&
    values.length === 1 &&
    (ONLY_GOES_ON.test(blankOut(message.text, values).replace(COMPARES, '')) ||
      (targets.length > 0 && supposes(masked)))
  if (!about || !goesOn || masked !== message.text) return undefined
  const last = about.form === 'what-if' ? about.raw : { name: about.raw.name, period: about.raw.period }
  if (targets[0]) return { ...last, target: typedTarget(targets[0]) }
  const isLength = about.raw.another?.includes(';') === false && report.outages.length > 0 && !message.period
  return isLength ? { ...last, another: printOutages(report.outages) } : undefined
}

/** Outside a review, another end can only be that of the latest incident, which the answer names. */
async function otherEnd(tried: Tried | undefined, name: string | undefined, scene: Scene): Promise<Tried | undefined> {
  const latest = tried?.end && (await latestToHappen(name, await openReader(scene.context)))
  return latest ? { ...tried, incident: refOf(latest) } : undefined
}

async function triedIn(message: Message, scene: Scene): Promise<Tried | undefined> {
  const { masked, names, targets, values } = message
  const period = windowAsked(message, scene)
  const meant = await incidentMeant(message, scene)
  const name = names[0] ?? threadSlo(scene.thread)
  const others = unusedValues(values, { taken: targets }).filter(({ kind }) => kind !== 'period')
  // The "one" of "one more time" is no value.
  const isRepeat = meant && means(masked, 'if-repeated') && !others.some(({ kind }) => kind === 'length')
  const own = others.filter((value) => (!meant || meant.rest.includes(value.text)) && (!isRepeat || isShare(value)))
  const further = furtherOutage(message)
  const target = targets.map(typedTarget)[0]
  const another = further && { ...further, name, period, target }
  // Without an incident, an outage with a target of its own is a sum.
  if (!meant) return targets.length > 0 ? undefined : (another ?? otherEnd(changeIn(own, masked), name, scene))
  if (isFurther(masked) && own.length > 0) return another
  const change = changeIn(own, meant.rest)
  const isOnlyTarget = own.length === 0 && targets.length > 0
  if (change || isOnlyTarget) return { ...change, ...meant.which, target, period }
  return another
}

function asksToSuppose(message: Message, { review }: Scene): boolean {
  const { masked, values } = message
  // "How many 5 minute outages could we afford?" is a sum.
  if (!isRequest(message) || !supposes(masked) || masked.toLowerCase().includes('how many')) return false
  // "How much more can we afford?" imagines no outage.
  return !(review && values.every(({ kind }) => kind === 'period') && surelyMeans(masked, 'again', 'left'))
}

const UNCLEAR = "I can't tell what to try, so I've changed nothing. Give me another length, percentage or target."

export const WHAT_IF: Intent<Scene> = {
  name: 'a what-if on the record',
  stage: 'follow-up',
  catches: '/slo set api 99.9 || /slo log 20m || what if it had lasted 5 minutes?',
  leaves: '/slo set api 99.9 || /slo log 20m || it lasted 5 minutes',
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
    const tried = changed ?? (isAsked ? await triedIn(message, scene) : undefined)
    if (tried) return { call: sloCall('what-if', { deploy, ...tried }), isCertain: true }
    if (review && opensWhatIf) throw new Refusal('left-over', UNCLEAR, '/slo what-if length=20m')
    return undefined
  },
}
