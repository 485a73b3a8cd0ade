// Finds a role that the weights gave a number although no word says so. Such a reading is only offered, because any two percentages
// fit a system, and any small number fits a burn rate.

import type { Call } from '../../../core/call.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { hasThousandsPoint } from '../../../values/amount.ts'
import { takesOff } from '../../../values/outage/roles.ts'
import { gaugeAround } from '../../../values/outage/unclear-number.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { isBesideOutage } from '../../sum-facts/downtime.ts'
import { joinsIn, usualJoin } from '../../sum-facts/joins.ts'
import { COUNTED, type LabelledMessage, wordsAround } from '../../sum-facts/parts.ts'
import { saysAny } from '../last-sum.ts'
import { mayPlay } from './cues.ts'
import type { ReadingDoubt } from './left-out.ts'
import { ownPeriodOf } from './other-readings.ts'

const LABELS = ['slo', 'sla', 'target']
const OF_COPIES = 'many few number count copy instances each per apiece n x'.split(' ')
const OF_SYSTEM =
  `total together combined combine overall whole system stack end compound product times plus then needs need uses
  sum through relies runs both all`.split(/\s+/)

/** Whether a text says or implies that its parts are all needed, or that one is enough. */
function saysHowJoined(text: string): boolean {
  const { any, all } = joinsIn(text)
  return any || all || usualJoin(text) !== undefined
}

/** Whether a number is marked as a burn rate. The word has to stand beside it, since "we burned 40% after 10 of 30 days" has one too. */
const isCalledBurnRate = (value: ScannedValue, message: LabelledMessage): boolean =>
  value.kind === 'times' || mayPlay(`${message.before(value)}${value.text}${message.after(value)}`, 'burn', {})

function speaksOfCopies(message: LabelledMessage): boolean {
  const isCounted = (value: ScannedValue): boolean => value.kind === 'times' || COUNTED.test(message.after(value))
  if (message.has('need') || message.of('copies').some(isCounted)) return true
  return saysHowJoined(message.text) || saysAny(message.text, OF_COPIES)
}

const speaksOfSystem = ({ text }: LabelledMessage): boolean =>
  saysHowJoined(text) || saysAny(text, OF_SYSTEM) || /[*×+]| x /.test(text)

/** Whether a count belongs to another thing than the part after it. In "2 regions with a balancer at 99.99", there's only one balancer. */
function countsSomethingElse(count: ScannedValue, message: LabelledMessage): boolean {
  const after = message.after(count)
  const parts = message.of('part')
  if (parts.length < 2 || !parts.some(({ from }) => from === count.to + after.length)) return false
  const wordList = words(after)
  const link = wordList.findIndex((word) => word === 'with' || word === 'behind')
  return link > 0 && !wordList.includes('each') && !wordList.slice(link + 1).every(isCommonWord)
}

const OF_REPAIR = /\b(?:mttr|mdt|rep|recov|res|fix|down|out|back|take)/i

/** The length that was read as a time to repair although no word speaks of one, such as the 24h of "MTBF 500h, reliability over 24h?". */
function unnamedRepairTime(message: LabelledMessage): ScannedValue | undefined {
  const isOnlyOfFailures = saysAny(message.text, ['mtbf', 'mttf']) && !OF_REPAIR.test(message.text)
  return isOnlyOfFailures && message.known.mttr === undefined ? message.of('mttr')[0] : undefined
}

/** Whether a number belongs to a name, as the 99 of "db99" or "db-99" does. "slo99" and "2-of-3" aren't names. */
function isPartOfName(value: ScannedValue, message: LabelledMessage): boolean {
  const isWholeNumber = ['number', 'times'].includes(value.kind) && Number.isInteger(value.value)
  const [, letters] = /(\p{L}{2,20})-?$/u.exec(message.before(value).toLowerCase()) ?? []
  return isWholeNumber && letters !== undefined && !LABELS.includes(letters) && !isStop(letters)
}

const BY_MEANS_OF = ['with', 'in', 'by', 'during', 'on']

/** The share that was read as spent earlier, but may be the outage's own cost: "did we use half the budget with 30 minutes?". */
function costOfOutage(message: LabelledMessage): ScannedValue | undefined {
  return message.of('used').find((share) => {
    const after = message.after(share)
    const isBeforeOutage = message.of('outage').some(({ from }) => from === share.to + after.length)
    return isBeforeOutage && !/[,.;?]/.test(after) && saysAny(after, BY_MEANS_OF)
  })
}

/** Words that say when an SLO came about, and not what it's measured over. */
const OF_AGREEMENT = words('signed agreed negotiated introduced adopted set raised lowered changed renewed promised')

/** The period that was read as the window but dates a contract: "we signed a 99.9% SLA last year", unlike "for last year". */
function dateOfAgreement(message: LabelledMessage): ScannedValue | undefined {
  return message.of('window').find((period) => {
    const isItsWindow = ['for', 'over'].includes(words(message.before(period)).at(-1) ?? '')
    if (period.kind !== 'period' || isItsWindow) return false
    return saysAny(wordsAround(message.text, period, /[,.;?] /), OF_AGREEMENT)
  })
}

/** The percentage that was read as measured during the outage, but has its own period: the 99.8 of "20 minutes down, 99.8 last month". */
function uptimeOfOtherPeriod(message: LabelledMessage): ScannedValue | undefined {
  if (!message.has('outage')) return undefined
  const shares = [...message.of('bad'), ...(isBesideOutage(message) ? message.of('attained') : [])]
  return shares.find((share) => message.side(share) !== 'bad' && ownPeriodOf(share, message))
}

/** The first doubt about a role that no word backs, with the number that it's about. A role that the thread has given needs no word. */
export function unusualRole(message: LabelledMessage, { form }: Call): ReadingDoubt | undefined {
  const { known } = message
  const inName = message.parts.find(({ role, quantity }) => role !== 'none' && isPartOfName(quantity, message))
  if (inName) return { name: 'a number that is part of a name', value: inName.quantity }
  const burnRate = message.of('burn').find((value) => !isCalledBurnRate(value, message))
  if (burnRate && known.burn === undefined && ['rate', 'burn'].includes(form))
    return { name: 'a burn rate without its word', value: burnRate }
  const repairTime = unnamedRepairTime(message)
  if (repairTime) return { name: 'a time to repair without its word', value: repairTime }
  const gauge = message.of('bad').find((value) => message.has('outage') && gaugeAround(message.text, value))
  if (gauge) return { name: 'a share that may be the reading of a gauge', value: gauge }
  const uptime = uptimeOfOtherPeriod(message)
  if (uptime) return { name: 'a share that may be the uptime of another period', value: uptime }
  const bill = message.of('bill').find(({ text, value }) => value < 1000 && hasThousandsPoint(text))
  if (bill) return { name: 'a bill whose point may mark thousands', value: bill }
  const deducted = message.of('outage').find((value, at) => at > 0 && takesOff(message.before(value)))
  if (deducted) return { name: 'an outage that is to be taken off', value: deducted }
  const share = form === 'left' && costOfOutage(message)
  if (share) return { name: 'a share of the budget that may be the cost of the outage', value: share }
  const agreed = dateOfAgreement(message)
  if (agreed) return { name: 'a period that may date the agreement', value: agreed }
  const count = message.of('copies').find((value) => countsSomethingElse(value, message))
  if (count) return { name: 'a count of something else than its part', value: count }
  if (known.parts || known.copies || form === 'dependencies') return undefined
  const hasCopies = form === 'redundancy' || message.has('copies')
  if (hasCopies) return speaksOfCopies(message) ? undefined : { name: 'copies without their word' }
  return form === 'compose' && !speaksOfSystem(message) ? { name: 'a system without its word' } : undefined
}
