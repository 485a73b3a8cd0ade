// Reads what narrows a question about the team's incidents: a severity, a cause, a gap in the review, a comparison.
//
// Whatever else narrows it is named in a question back, because the count of all incidents would be the answer to another question.

import { type Call, type Raw, sloCall, withArguments } from '../../core/call.ts'
import type { ReaderContext } from '../../core/context.ts'
import type { Message } from '../../core/message.ts'
import { isStandout, lengthBoundIn } from '../../features/reports/filter-options.ts'
import { hasMention } from '../../lib/format/mentions.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { calendarName } from '../../values/calendar.ts'
import { todayOf } from '../../values/day.ts'
import { isCommonWord, withoutValues } from '../../values/outage/vocabulary.ts'
import { COMPARES, splitPeriods } from '../../values/periods/in-sentence.ts'
import { calendarUnit, periodBefore, readPeriod } from '../../values/periods/read.ts'
import { NAME } from '../../values/slo-names.ts'
import { valuesIn } from '../../values/values.ts'

/** These words point to the SLO's own window. */
const OF_WINDOW = ['lately', 'recently', 'recent', 'window', 'period', 'budget']

/** A question on history that names no period is about the whole record, while the typed command is about the SLO's window. */
function overWholeRecord(call: Call, question: string): Call {
  const { period, compare, figure } = call.raw
  if (call.command !== 'slo' || call.form !== 'incidents' || period !== undefined || compare === 'yes') return call
  const isOfWindow = figure !== 'latest' && words(question).some((word) => OF_WINDOW.includes(word))
  return isOfWindow ? call : withArguments(call, { period: 'all' })
}

export const LEVEL = String.raw`(?:sev(?:erity)?[ -]?\d|p[0-5])(?:'?s)?(?![\d.%])`

/** Each takes its words out of the sentence. The first group is the option's value. */
const QUALIFIERS: readonly (readonly [option: string, pattern: RegExp, value?: string])[] = [
  [
    'missing',
    /\b(?:no|without|missing|lack(?:s|ing)?|(?:not|\w+n't) have|needs?) (?:an?y? )?(?:\w+ed |known )?((?:root )?cause|action|lesson|review|postmortem)(?: items?|s)?(?: learned| recorded)?\b/i,
  ],
  ['missing', /\bunreviewed|\b(?:not|\w+n't|never) (?:yet |been |we )*reviewed/i, 'review'],
  [
    'severity',
    new RegExp(
      String.raw`\b(${LEVEL}(?:(?:,| or| and|/) ?${LEVEL})*(?:\+| (?:or|and) (?:worse|above|higher))?|(?:critical|major|minor)(?= (?:incident|outage|ones)|\W*$))`,
      'i',
    ),
  ],
  [
    'about',
    /\b(?:(?:caused|triggered) by|due to|because of|related to|(?<!^\W*(?:and |ok )?(?:what|how) )about|involv\w+|mention\w*) (?:an? |the )?([^?]+?)(?= (?:did|do|have|has|were|so far)\b|\W*$)/i,
  ],
  ['about', /\b(\w+)[ -]related\b/i],
  ['figure', /\bmttd\b|\bdetect(?:ion|ing)?\b|\bnotice\b/i, 'detect'],
]

/** Words of the question itself. */
const ASKING =
  `avg typical typically usually usual takes shortest sum spent hurt cost costs expensive happen break fail fails
  third fourth fifth before yet lately recently recovering repairing fixing getting didn't haven't hasn't wasn't don't
  better worse faster slower higher lower fewer less fast quickly soon period ones overall altogether stats statistics lengths
  earliest oldest newest lasting`.split(/\s+/)

/** Common words that pick some of the incidents. */
const NARROWS =
  /^(?:(?:un)?planned|maintenance|partial|overnight|mornings?|afternoons?|evenings?|nights?|deploys?|releases?|rollout|ongoing|open|short|brief|small|big|customers?|without|not)$/i

/** What narrows a question stands right before its subject or after it. The words further ahead only ask: "give me a rundown of". */
const SUBJECT =
  /(?:\S+ +)?\b(?:incidents?|outages?|down|downtime|mtt[dr]|time to)\b.*|\b(?:on|at|in|by|during|for|only|just|were|\w+n't)\b.*/i

/** The later of two compared periods: "better than last month?" gives "this month". Throws a Refusal unless they follow each other. */
async function comparedPeriod(
  basePeriod: string | undefined,
  otherPeriod: string,
  { context, clock }: ReaderContext,
): Promise<string> {
  const earlier = await readPeriod(otherPeriod, context, clock.zone)
  const unit = calendarUnit(earlier, clock.zone) ?? 'month'
  const current = unit === 'half' ? calendarName(unit, todayOf(clock)) : `this ${unit}`
  const later = basePeriod ?? (earlier.kind === 'rolling' ? otherPeriod : current)
  if (later === otherPeriod) return later
  const beforeLater = periodBefore(await readPeriod(later, context, clock.zone), clock.zone)
  if (beforeLater.from === earlier.from) return later
  throw new Refusal(
    'bad-window',
    'I can only compare a period with the one right before it.',
    '/slo incidents this month compare',
  )
}

/** Takes the filters out of a question. "SEV1s caused by DNS" gives the options `severity` and `about`, and the words that remain. */
export function splitQualifiers(text: string): { readonly raw: Raw; readonly rest: string } {
  const raw: Record<string, string> = {}
  let rest = text
  for (const [option, pattern, value] of QUALIFIERS) {
    const match = option in raw ? null : pattern.exec(rest)
    if (!match) continue
    raw[option] = value ?? match[1] ?? ''
    rest = rest.replace(match[0], ' ')
  }
  // "Over 5 minutes to detect" isn't the incident's length.
  const length = raw.figure ? undefined : lengthBoundIn(rest)?.words
  if (length) {
    raw.length = length
    rest = rest.replace(length, ' ')
  }
  const lead = splitLead(rest)
  return lead ? { raw: { ...raw, lead: lead.person }, rest: lead.rest } : { raw, rest }
}

const LEADS = ['lead', 'led', 'leading', 'commander', 'ic']

/** The person of "did Tom lead" or "led by @Noor": a mention, a name or "I". Undefined unless there's just one. */
function splitLead(text: string): { readonly person: string; readonly rest: string } | undefined {
  const tokens = text.split(/[\s,?]+/)
  const isPerson = (word: string, at: number): boolean =>
    hasMention(word) || ['I', 'me'].includes(word) || (at > 0 && /^\p{Lu}\p{Ll}+$/u.test(word) && !isCommonWord(word))
  const nameWords = tokens.filter(isPerson)
  const otherWords = tokens.filter((word) => !nameWords.includes(word) && !LEADS.includes(word.toLowerCase()))
  const person = nameWords.join(' ')
  const isOnePerson = nameWords.length > 0 && text.includes(person)
  const saysLead = nameWords.length + otherWords.length < tokens.length
  if (!isOnePerson || !saysLead) return undefined
  return { person: person === 'I' ? 'me' : person, rest: otherWords.join(' ') }
}

/** "Who led the most?" names nobody, and the list of all incidents wouldn't answer it. */
function refuseCountByLead(rest: string, call: Call): void {
  const asked = rest.toLowerCase().split(/[\s,?]+/)
  const isOfEach = ['most', 'fewest', 'least', 'each', 'per', 'by'].some((word) => asked.includes(word))
  const isAboutLeads = LEADS.some((word) => asked.includes(word)) && !asked.includes('to')
  if (isOfEach && isAboutLeads && call.raw.lead === undefined)
    throw new Refusal(
      'bad-choice',
      "I can't count incidents for each lead, but I can list those of one person.",
      '/slo incidents lead=me',
    ).offering([{ label: 'List all incidents', call }])
}

const BETWEEN_INCIDENTS = ['without', 'no', 'gone', 'between', 'gap', 'streak', 'uptime', 'free']

const RUNNERS_UP = ['second', 'third', '2nd', '3rd', 'next']

/** "The longest time without an incident" and "the second longest" aren't the longest incident. */
function refuseOtherRanking(rest: string, { raw }: Call): void {
  const tokens = rest.toLowerCase().split(/\W+/)
  const at = tokens.findIndex(isStandout)
  if (at < 0) return
  const refusal = (message: string): Refusal =>
    new Refusal('bad-choice', message, '/slo incidents').offering([
      { label: 'List the incidents', call: sloCall('incidents', { ...raw, figure: undefined }) },
    ])
  if (RUNNERS_UP.includes(tokens[at - 1] ?? ''))
    throw refusal(`I can only pick the ${tokens[at]} incident, not the ones after it.`)
  if (tokens.slice(at).some((word) => BETWEEN_INCIDENTS.includes(word)))
    throw refusal('I can only rank incidents, not the times between them.')
}

/** Throws a Refusal that names whatever else narrows the question. `rest` no longer has the filters that were read. */
function refuseUnknownFilter(rest: string, call: Call): void {
  const numbers = valuesIn(rest.replace(/\d+(?:st|nd|rd|th)\b|#\d+/g, '')).flatMap(({ text, kind }) =>
    kind === 'length' || /\d|day/.test(text) ? text : [],
  )
  const words = (SUBJECT.exec(withoutValues(rest))?.[0] ?? '').match(/\p{L}[\p{L}\d'-]*/gu) ?? []
  const isKnown = (word: string): boolean =>
    (isCommonWord(word) || ASKING.includes(word.toLowerCase())) && !NARROWS.test(word)
  const filter = [...words.filter((word) => !isKnown(word.replace(/'s$/, ''))), ...numbers].join(' ')
  if (filter === '') return
  const refusal = (why: string) =>
    new Refusal(
      'bad-choice',
      `I can't ${why}. I can go by period, by severity, by lead, by length, by words of the cause or note, and by what a review lacks.`,
      '/slo incidents about=deploy',
    )
  if (/\b(?:not|without|exc\w+|\w+n't)\b/i.test(rest)) throw refusal('leave some incidents out')
  const search = {
    label: `Search causes for ${quoted(filter, 30)}`,
    call: sloCall('incidents', { ...call.raw, about: filter }),
  }
  const countAll = { label: `Count without ${quoted(filter, 30)}`, call }
  const canSearch = !call.raw.about && numbers.length === 0
  throw refusal(`pick incidents by ${quoted(filter)}`).offering(canSearch ? [search, countAll] : [countAll])
}

/** Other words for what an answer leads with. */
const FIGURE_WORDS = {
  'by-service': ['which service', 'which services', 'what service', 'per service', 'by service', 'each service'],
  worst: ['biggest'],
  latest: [
    'newest',
    'most recent',
    'last incident',
    'last outage',
    'last down',
    'last go',
    'last have',
    'the last time',
  ],
  earliest: ['oldest', 'was the first', 'was our first'],
  repair: ['mttr'],
}

/** The figure that a question about incidents asks for: "which was the biggest?" gives 'worst'. */
export function figureAsked(question: string): string | undefined {
  const tokens = words(question).filter((word) => word !== NAME)
  const isSaid = (phrase: string): boolean => ` ${tokens.join(' ')} `.includes(` ${phrase} `)
  return tokens.find(isStandout) ?? Object.entries(FIGURE_WORDS).find(([, phrases]) => phrases.some(isSaid))?.[0]
}

/** The list of incidents that a question asks for. Throws a Refusal if it can't be narrowed as the question says. */
export async function incidentsCall(
  { masked, names }: Message,
  scene: ReaderContext,
  known: Partial<Raw> = {},
): Promise<Call> {
  const { periods, rest: undated } = splitPeriods(masked)
  const { raw, rest } = splitQualifiers(undated)
  const compare = COMPARES.test(rest) ? 'yes' : undefined
  // In a comparison, `other` is the period that is compared against, and `basePeriod` the one that is asked about.
  const other = compare && (periods.find(({ isOther }) => isOther) ?? periods[1])
  const basePeriod = periods.find((period) => period !== other)?.period
  // In "for sev 2", the word after "for" only looks like a service.
  const isSeverityWord = known.name !== undefined && names.length === 0 && raw.severity?.startsWith(known.name)
  const figure = figureAsked(rest)
  const asked = sloCall('incidents', {
    ...known,
    ...(isSeverityWord && { name: undefined }),
    ...(rest.includes(NAME) && names.length === 1 && { name: names[0] }),
    ...(basePeriod && !known.period && { period: basePeriod }),
    // Nothing comes before the whole record.
    ...(compare && known.period === 'all' && { period: basePeriod }),
    ...(other && { period: await comparedPeriod(basePeriod, other.period, scene) }),
    ...(compare && { compare, ...(/mttr|repair|recover/i.test(rest) && { figure: 'repair' }) }),
    ...(figure && { figure }),
    ...raw,
    ...(raw.about && { about: raw.about.replace(NAME, names.at(-1) ?? '') }),
  })
  const call = overWholeRecord(asked, masked)
  refuseCountByLead(rest, call)
  refuseOtherRanking(rest, call)
  const withoutName = rest.replace(known.name ?? '', '')
  refuseUnknownFilter(withoutName.split(COMPARES).join(' '), call)
  return call
}
