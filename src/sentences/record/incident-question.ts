// Answers a question about one incident. Its cue words say which figure or which part of the review it wants.

import { type Call, sloCall, withArguments } from '../../core/call.ts'
import type { Message } from '../../core/read/message.ts'
import { hasAnyOf } from '../../documents/terms.ts'
import { isCommonWord } from '../../values/outage/vocabulary.ts'
import { wordSet } from '../../values/scan/chat-words.ts'
import { isStop, words } from '../../values/scan/words.ts'
import { typedTarget } from '../../values/values.ts'
import { LONGEST_SENTENCE } from '../analyse.ts'
import type { Intent } from '../intent.ts'
import type { Scene } from '../message.ts'
import { isFragment, isRequest } from '../statement.ts'
import { asksToSave } from '../unsaved.ts'
import { verdictMeasure } from '../yes-or-no/holds.ts'
import { claimAsked, releaseAsked } from '../yes-or-no/question.ts'
import { splitPeriods } from './history.ts'
import { incidentMeant } from './meant-incident.ts'
import { ONLY_GOES_ON } from './query.ts'

const part = (name: string): Call => sloCall('review', { part: name })
const measure = (what: string, to?: string): Call => sloCall('measure', { what, to })

const HOW_LONG = 'how long, how fast, how quickly, how many minutes, time to, time until, ttd, mttd, how much time'
const WHEN = 'when, what time'
const DETECTED =
  'detect, detected, detection, notice, noticed, spot, spotted, paged, find out, found out, blind, ttd, mttd'
const WRITES = 'tell, draft, write, update, message, text, say, note, blurb, email, summary, send, post, version'

/** The first row that has a cue from each of its lists wins. */
const ROWS: readonly (readonly [Call, ...string[]])[] = [
  [part('customers'), 'customer, customers, status page, statuspage, public, clients', WRITES],
  [part('missing'), 'missing, still need, gaps, forgotten, forget anything, left to do, incomplete, lacking, pending'],
  [sloCall('postmortem'), 'postmortem, post mortem, write up, writeup, write it up, write this up, incident report'],
  [sloCall('prevent'), 'prevent, avoid, happening again, happen again, stop this'],
  [
    sloCall('similar'),
    'happened before, this before, it before, that before, similar, recurring, in the past, on record, like that, like this, ever had, last time, keep happening, repeat',
  ],
  [
    part('actions'),
    'action, actions, follow ups, followups, todo, todos, to dos, next steps, owns, owners, open items',
  ],
  [part('lessons'), 'lesson, lessons, learn, learned, learnt, went well, takeaways'],
  [part('timeline'), 'timeline, sequence of events'],
  [measure('paged'), 'alert, alerts, page, paged, alarm', 'would, should'],
  [
    measure('metrics'),
    'mttr, ttr, time to recover, time to recovery, time to resolve, time to mitigate, time to restore',
  ],
  [
    sloCall('measure', { what: 'between', from: 'detected' }),
    HOW_LONG,
    'from the page, from the alert, from detection, after the page, after the alert',
  ],
  [measure('metrics'), HOW_LONG, DETECTED, 'recover, fix, resolve, mitigate, restore'],
  [measure('between', 'detected'), HOW_LONG, DETECTED],
  [measure('burn'), 'burn rate'],
  [measure('credit'), 'credit, credits, refund'],
  [measure('leaves'), WHEN, 'roll off, rolls off, drop off, drop out, age out, fall off, fall out, leave the window'],
  [measure('recovery'), WHEN, 'budget, minutes', 'back, recover, reset'],
  [measure('when', 'detected'), WHEN, DETECTED],
  [measure('when', 'start'), WHEN, 'start, started, begin, began, go down, went down, happen, was it'],
  [measure('when', 'end'), WHEN, 'end, ended, over, recover, recovered, back, resolved'],
  [measure('before'), 'budget, left', 'before'],
  [measure('left'), 'left, remaining, remain, remains, headroom, leave us, leaves us'],
  [measure('cost'), 'cost, costs, damage'],
  [
    measure('cost'),
    'budget',
    'burn, burned, burnt, use, used, eat, ate, spend, spent, consume, consumed, hit, impact, take, lose',
  ],
  [measure('availability'), 'uptime, availability'],
  [measure('left'), 'budget'],
  [
    measure('length'),
    'how long, how many minutes, duration, length, downtime, wall clock',
    'down, it, this, that, outage, incident, total, last, we, duration, downtime',
  ],
  [measure('extent'), 'how many users, how many customers, share, percent, percentage, how bad, impact, affected'],
  [
    part('cause'),
    'cause, caused, causes, why did it, why was it, why did this, trigger, triggered, went wrong, factors',
  ],
  [
    sloCall('ask', { question: 'fix' }),
    'what fixed, who fixed, the fix, fix it, fix this, it fixed, resolve it, mitigate it',
  ],
  [part('card'), 'severity, sev, who led, the lead, commander, involved'],
  [
    part('summary'),
    'summary, summarize, summarise, recap, tldr, tl dr, what happened, overview, rundown, so far, more about, details, where are we, the status',
  ],
  [
    sloCall('write', { for: 'managers' }),
    'exec, execs, executive, leadership, manager, managers, boss, stakeholders, vp, cto, ceo',
  ],
  [sloCall('write', { for: 'team' }), 'draft, few lines, one liner, blurb'],
]

const CUES = ROWS.map(([call, ...lists]) => ({ call, tests: lists.map(hasAnyOf) }))

const isOfMany = hasAnyOf('incidents, outages, our slos, services')
const isOfTeam = hasAnyOf('the, our, we, was, it, this, that, here')
/** These take a period or a target, and the others would ignore one. */
const BY_OBJECTIVE = ['left', 'cost', 'availability', 'breach', 'met', 'verdict', 'before', 'paged', 'burn', 'credit']

function callFor(rest: string, message: Message, { slos }: Scene): Call | undefined {
  const found = CUES.find(({ tests }) => tests.every((test) => test(rest)))?.call
  // "And October?" moves the budget of a review that has no saved SLO to ask.
  if (!found && slos.length === 0 && message.period && ONLY_GOES_ON.test(splitPeriods(rest).rest))
    return measure('left')
  const claim = claimAsked(message)
  const isVerdict = (claim === 'met' || claim === 'missed') && (!found || found.raw.what === 'left')
  if (isVerdict || (!found && message.targets.length > 0)) return measure(verdictMeasure(message))
  return found?.raw.what === 'credit' && message.targets.length > 0 ? withArguments(found, { tiers: rest }) : found
}

/** Undefined if the message has a number or a period that the call has no place for. */
function withValues(call: Call, rest: string, message: Message): Call | undefined {
  const { targets, period, values } = message
  if (call.raw.tiers) return call
  const isUsed = ({ kind, text, from }: Message['values'][number]): boolean =>
    kind === 'period' || !rest.includes(text) || !/\d/.test(text) || targets.some((target) => target.from === from)
  if (call.form !== 'measure') return targets.length > 0 ? undefined : call
  const others = values.filter(
    (value) => !isUsed(value) && !(period && value.kind === 'length' && value.value >= 86_400),
  )
  if (others.length > 0 || targets.length > 1) return undefined
  if (!BY_OBJECTIVE.includes(call.raw.what ?? '')) return period || targets.length > 0 ? undefined : call
  return withArguments(call, { period, target: targets.map(typedTarget)[0] })
}

const OF_SEARCH = wordSet(
  'happened similar recurring repeat past record ever like time last keep happening seen anything already theservice problem issue',
)

/** What a question about the past looks for. Without that, the search goes by the review's cause. */
const subjectIn = (question: string): string =>
  words(question.split(/[.!] /).findLast((sentence) => sentence.includes('?')) ?? question)
    .filter((word) => !isStop(word) && !OF_SEARCH.has(word) && !isCommonWord(word))
    .join(' ')

function mayAsk(message: Message, { context, slos, review }: Scene): boolean {
  const { text, mood } = message
  if (text.length > LONGEST_SENTENCE || (slos.length === 0 && !review) || isOfMany(text)) return false
  if (asksToSave(message)) return false
  if (mood === 'hypothetical' && words(text).includes('if')) return false
  // "What is MTTR?" asks for the term, and "what was the MTTR?" for the figure.
  const asksMeaning = context.library.asksMeaning(text) && !isOfTeam(text) && !isFragment(message)
  return (isRequest(message) || isFragment(message)) && !asksMeaning
}

export const INCIDENT_QUESTION: Intent<Scene> = {
  name: 'a question about one incident',
  stage: 'follow-up',
  catches: '/slo set api 99.9 || /slo log 5m || how long did it last?',
  leaves: '/slo set api 99.9 || how long did it last?',
  async propose(message, scene) {
    const meant = mayAsk(message, scene) && (await incidentMeant(message, scene))
    if (!meant) return undefined
    const { which, rest, reading } = meant
    const release = releaseAsked(message)
    // The saved SLOs have their own verdict, and only a review without one needs its incident for that.
    if (release) return scene.slos.length > 0 ? undefined : { call: measure(release), isCertain: true }
    const isBare = which.incident !== undefined && words(rest).length <= 4 && words(rest).at(-1) === 'it'
    const found = callFor(rest, message, scene) ?? (isBare ? part('summary') : undefined)
    const call = found && withValues(found, rest, message)
    if (!call || (call.form === 'similar' && which.incident)) return undefined
    // A search of the past and general advice still compete with the team's documents.
    if (call.form === 'similar') return { call: withArguments(call, { text: subjectIn(rest), cause: 'yes' }) }
    return { call: withArguments(call, which), isCertain: true, readings: reading ? [reading] : [] }
  },
}
