// The calls for what a message states of each service's outage.

import { type Call, defined, printJson, type Raw, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { inDays } from '../../../slos/definition.ts'
import { otherServiceIn } from '../../../values/outage/extent.ts'
import { ADDS, TROUBLE } from '../../../values/outage/roles.ts'
import { foreignWords, hasOtherTopic, strangerIn } from '../../../values/outage/vocabulary.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import { isPlural } from '../../../values/scan/chat-words.ts'
import { words } from '../../../values/scan/words.ts'
import { blankOut, typedTarget } from '../../../values/values.ts'
import {
  affectedService,
  type Facts,
  isStated,
  isUnderReview,
  loggedIncidents,
  missingSlots,
  otherService,
  SLOTS,
  toldOutageOf,
  toldOutagesOf,
} from '../../features/review/reading.ts'
import { analyse } from '../analyse.ts'
import { gistOf } from '../tagger/gist.ts'
import type { PartKind } from '../tagger/kinds.ts'
import { LIKELY, type MessagePart } from '../tagger/parts.ts'
import { pointedAt } from '../topic/incident.ts'
import { strangeIn } from './asked.ts'
import { OPENS } from './begin.ts'
import { type Claim, claimsOf, isMissing } from './claims.ts'
import { withOnlyDay, withoutHolidayRemarks, withWeekdaysPlaced } from './days.ts'
import { type Filling, fillSlots, movedSlot } from './fill.ts'
import { isBareValue, roledValues } from './roled-values.ts'
import { isAsked, servicesIn, type Tagged } from './tagged.ts'
import { weakClaims } from './weak-claims.ts'

const OF_THE_OUTAGE: readonly PartKind[] = [
  'open',
  'start',
  'outage',
  'end',
  'share',
  'sharenow',
  'relapse',
  'second',
  'day',
]

/** Without saved SLOs, a service is only known by where its name stands: "the checkout incident", "checkout was down". */
function serviceWord(report: string): string | undefined {
  const text = blankOut(
    report,
    chatValuesIn(report).filter(({ kind }) => kind === 'day'),
  )
  const said = words(text)
  const name = strangerIn(text) ?? said.find((word, at) => said[at + 1] === 'incident' && foreignWords(word)[0])
  // "Unreachable for readers" says who was hit.
  return name && isPlural(name) && text.includes(`for ${name}`) ? undefined : name
}

/** The service that each part is about: the one that it names, or else the one named before it. */
function serviceOf(part: { readonly from: number }, tagged: Tagged): readonly (string | undefined)[] {
  const { parts, message, review, slos } = tagged
  const before = parts.filter((each) => OF_THE_OUTAGE.includes(each.kind) && each.from <= part.from)
  const named = before.map((each) => servicesIn(each.text, tagged)).findLast((names) => names[0])
  const last = before.at(-1)
  if (last?.kind === 'second' && last.chance >= OPENS && !servicesIn(last.text, tagged)[0])
    return [strangerIn(last.text) ?? '']
  const isUnnamed = affectedService(review).name === ''
  const outside = servicesIn(isUnnamed ? message.text : '', tagged)[0]
  return named ?? [outside ?? (isUnnamed && !slos[0] && !review.facts ? serviceWord(before[0]?.text ?? '') : undefined)]
}

/** "search is down" has no value that would tie it to its service, but it's news in another service's review. */
function opensOutage({ kind, chance, text }: MessagePart, tagged: Tagged): boolean {
  if (chance < LIKELY) return false
  if (kind !== 'start') return kind === 'open' || kind === 'second'
  return servicesIn(text, tagged).some((name) => otherService(name, tagged.review, tagged.slos))
}

/** The service that a first report names, if that has no SLO and the outage is about to count on the channel's only one. */
function unsavedService({ parts, message, review, slos }: Tagged): string | undefined {
  if (!review.slo || (review.subject.slo && review.facts) || review.incidents[0] || message.names[0]) return undefined
  const report = parts.find(({ kind }) => ['open', 'start', 'outage'].includes(kind))
  return report && otherServiceIn(report.text, slos)
}

function objectiveIn({ parts, ...tagged }: Tagged, claims: readonly Claim[], corrects: boolean): Raw {
  // A bare percentage has answered the question for the share.
  if (!parts[1] && claims.some(({ role, part, standing }) => role === 'share' && !part && !standing)) return {}
  const part = parts.find((each) => each.kind === 'slo' && each.chance >= LIKELY)
  const { targets = [], period = undefined } = part ? analyse(`SLO ${part.text}`, tagged) : {}
  const { target } = tagged.review
  const isOtherQuestion = part && isAsked(part, tagged.message.text) && tagged.message.targets.length > 1
  const mayWrite = !isOtherQuestion && (!target || corrects || !parts[1])
  return mayWrite && targets[0] && !targets[1]
    ? defined({ target: typedTarget(targets[0]), window: period && inDays(period) })
    : {}
}

/** "Down twice, 5 minutes each" has more downtime than its length. */
const isRepeatedLength = ({ role, part }: Claim): boolean =>
  role === 'length' && words(part?.text ?? '').some((word) => ['twice', 'times', 'each'].includes(word))

const listOption = (all: readonly Raw[]): string | undefined => (all[0] ? printJson(all) : undefined)

export interface FactCalls {
  readonly calls: Call[]
  readonly claims: readonly Claim[]
  /** The first service's facts after the calls. */
  readonly facts: Facts
}

/** "The AWS incident actually ended at 15:10" may be about something else, so such words need more certainty to replace a value. */
function withWeakOnesOffered(claims: readonly Claim[], { text, masked }: Message, known: Facts): Claim[] {
  const isWeak = ({ role, part }: Claim): boolean =>
    part?.detail === 'corr' &&
    part.chance * gistOf(text).corrects < SURELY_CORRECTS &&
    SLOTS.some((slot) => slot === role && (slot === 'share' ? known.end : isStated(slot, known))) &&
    hasOwnSubject(part.text)
  const isOffTopic = gistOf(text).tells < 0.1 && strangeIn(masked).length > 0
  // "It's down again" as the first news is no relapse of this outage.
  const isFirstNews =
    !known.start && !known.end && !known.seconds && !claims.some(({ role }) => role === 'end' || role === 'length')
  return claims
    .filter(({ role, part }) => !(isFirstNews && role === 'relapse' && part?.detail === 'now'))
    .map((claim) =>
      isWeak(claim) || (claim.role === 'share' && isOffTopic) || measuresOther(claim, masked)
        ? { ...claim, standing: 'unsure' }
        : claim,
    )
}

function hasOwnSubject(text: string): boolean {
  const [article, noun = ''] = words(text)
  return article === 'the' && hasOtherTopic(noun)
}

const SURELY_CORRECTS = 0.75

/** In "coverage is 85%", the share is of something that has nothing to do with failing. */
function measuresOther({ role, text, part }: Claim, masked: string): boolean {
  // 99.5% in an announcement is the target.
  if (role === 'share' && part?.kind !== 'share' && text.startsWith('99')) return true
  const [subject = '', verb, ...rest] = words(masked).filter((word) => word !== 'the')
  return (
    role === 'share' &&
    (verb === 'is' || verb === 'was') &&
    hasOtherTopic(subject) &&
    !rest.includes('of') &&
    !TROUBLE.test(masked)
  )
}

const argumentsOf = ({ slots, phases, doubts }: Filling): Raw =>
  defined({ ...slots, phases: listOption(phases), doubts: listOption(doubts) })

/** Values without a name answer the question about a further service, if only that one lacks them. */
function answerForOther(tagged: Tagged): FactCalls | undefined {
  const { review, slos, message } = tagged
  const [first, ...others] = toldOutagesOf(review, slos)
  const asked = others.findLast(({ facts }) => missingSlots(facts).some((slot) => facts.asked?.includes(slot)))
  if (!first || !asked || servicesIn(message.text, tagged)[0] || gistOf(message.text).corrects >= LIKELY)
    return undefined
  const claims = claimsOf(roledValues(tagged, asked.facts), tagged, asked.facts)
  if (!claims[0] || !claims.every(({ role }) => isMissing(role, asked.facts) && !isMissing(role, first.facts)))
    return undefined
  const filling = fillSlots(claims, asked.facts, { corrects: false, adds: false }, review.clock)
  return {
    calls: [sloCall('facts', { ...argumentsOf(filling), name: asked.service?.name })],
    claims,
    facts: first.facts,
  }
}

export const factCalls = (tagged: Tagged, isCorrection: boolean): FactCalls =>
  (!isCorrection && answerForOther(tagged)) || callsByService(tagged, isCorrection)

/** One `slo facts` for each service that the message tells of. */
function callsByService(tagged: Tagged, isCorrection: boolean): FactCalls {
  const { review, parts, slos, message } = tagged
  const pointed = (review.incidents[1] && pointedAt(message.masked, review)) || undefined
  const known = toldOutageOf(review, pointed?.service, pointed).facts
  const begins = !isUnderReview(review, tagged.thread) && !review.incidents[0]
  const roled = withoutHolidayRemarks(roledValues(tagged, known), message.text)
  const values = withWeekdaysPlaced(begins ? withOnlyDay(roled, review.clock) : roled, known, review.clock)
  const claims = withWeakOnesOffered(claimsOf(values, tagged, known), message, known)
  const corrects =
    isCorrection ||
    // A logged incident only changes after a question.
    (loggedIncidents(review).length > 0 &&
      (isBareValue(values, message.text) ||
        message.mood === 'order' ||
        (known.isRunning && claims.some(({ role }) => role === 'end' || role === 'length')))) ||
    gistOf(message.text).corrects >= LIKELY ||
    values.some(({ sense, chance }) => sense === 'old' && chance >= LIKELY)
  const isExact = words(message.text).some((word) => word === 'exact' || word === 'precise')
  const opening = parts.filter((part) => opensOutage(part, tagged))
  const names = [
    ...new Set(
      [...opening, ...claims, ...(review.facts ? [] : [{ from: 0 }])].flatMap((each) => serviceOf(each, tagged)),
    ),
  ]
  const [main] = names.filter((name) => name !== '' && !otherService(name, review, slos)).toSorted()
  const others = names.filter((name) => name && name !== main)
  const isOfMain = (name: string | undefined): boolean => name !== '' && !others.includes(name)
  const fill = (isMeant: (name: string | undefined) => boolean, facts: Facts): Filling => {
    const own = claims.filter((claim) => serviceOf(claim, tagged).some(isMeant))
    const weak = own[0] || !others[0] ? weakClaims(own, tagged, facts) : []
    const kept = own.filter((claim) => !(claim.standing && weak.some(({ role }) => role === claim.role)))
    return fillSlots([...kept, ...weak], facts, { corrects, adds: ADDS.test(message.masked), isExact }, review.clock)
  }

  const first = fill(isOfMain, known)
  if (names.includes('')) first.doubts.push({ unplaced: 'second' })
  if (parts.some(({ kind, chance }) => kind === 'planned' && chance >= LIKELY))
    first.doubts.push({ unplaced: 'planned' })
  if (claims.some(isRepeatedLength)) first.doubts.push({ unplaced: 'relapse' })
  const stranger = main === undefined && unsavedService(tagged)
  if (stranger) first.doubts.push({ service: stranger })
  const raw = {
    ...argumentsOf(first),
    ...objectiveIn(tagged, claims, corrects),
    ...(parts[0] && movedSlot(parts[0], known)),
  }
  const isNews = Object.keys(raw).length > 0 || begins || (main !== undefined && affectedService(review).name === '')
  const nth = pointed && `${review.incidents.indexOf(pointed) + 1}`
  const ofOthers = others.map((name = '') => {
    const service = otherService(name, review, slos) ?? { name }
    const { facts } = toldOutageOf(review, service)
    return sloCall('facts', {
      ...argumentsOf(fill((each) => each === name, { ...facts, day: facts.day ?? first.facts.day })),
      name,
    })
  })
  return {
    calls: [...(isNews ? [sloCall('facts', { ...raw, name: main, nth })] : []), ...ofOthers],
    claims,
    facts: first.facts,
  }
}
