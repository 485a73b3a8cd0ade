// Nobody gets a row that the three rules keep from them, and everybody else does, whatever has happened to its channel and whichever
// call to the platform has failed. SEED=7 tries other companies.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { LESSONS, NOTES } from '../../src/features/record/entry-kinds.ts'
import { takeFaults } from '../support/faults.ts'
import { EVENTS, type Step, seesTeam, termFor, WRITES } from './company-steps.ts'
import { type Company, openMarkedCompany, PLATFORM_FAILED, type Role, wordsIn } from './marked-company.ts'
import { type Marker, maySee, type Place } from './rules.ts'
import '../support/seed.ts'

const QUESTIONS = [
  '/slo',
  '/slo deploy',
  '/slo policy',
  '/slo tracker',
  '/concept our plan',
  '/slo incidents',
  '/slo incidents teams=all',
  '/slo actions teams=all',
  '/slo actions csv',
  '/slo report this month',
  '/slo audit',
  '/slo export csv',
  '/slo postmortems',
  '/slo since-last',
  '/slo similar llama pool',
  '/nines search llama pool',
  '/nines documents',
  'how do I drain the llama pool?',
  'what caused the last outage?',
]
const PROGRAMS = [
  ['incidents', {}],
  ['actions', { as: 'checklist' }],
  ['audit', {}],
] as const
const changesOf = (number: number): string[] => [
  `/slo edit ${number} severity=SEV2`,
  `/slo edit ${number} 7m`,
  `/slo edit ${number} note="another reason"`,
  `/slo note #${number} cause: another pool`,
  `/slo note #${number} title: another title`,
  `/slo action done 1 incident=${number}`,
  `/slo remove ${number}`,
]
const MOST_CHANGED = 4
/** These buttons are a member's way to show more people something. */
const SHARES = /^(Share|Always answer here)$/
const MOST_PRESSES = 25
/** One of this many calls to the platform fails in each step, which makes fewer than that. */
const MOST_CALLS = 41

/** Beside another company, a member only gets more if the reply's words differ, and a summary has no lessons or notes. */
function partWith(kind: string): string {
  if (LESSONS.some((each) => each === kind)) return 'lessons'
  return NOTES.some((each) => each === kind) ? 'notes' : 'summary'
}

/** The question that has to show a marker to somebody who may see it. Undefined if they can't find what it's about. */
function questionFor(marker: Marker, company: Company, place: Place, isMember: boolean): string | undefined {
  const { kind, on, channel } = marker
  if (kind === 'draft' || kind === 'setting') return undefined
  if (kind === 'term') return `/concept ${termFor(marker.word)}`
  if (kind === 'upload') return '/nines documents'
  if (!seesTeam(company, on?.team ?? channel, place, isMember)) return undefined
  if (kind === 'slo') return '/slo teams=all'
  if (kind === 'policy') return `/slo deploy ${channel.slo}`
  if (kind === 'override' || kind === 'exclusion') return `/slo audit name=${channel.slo}`
  return kind === 'postmortem'
    ? `/slo postmortem ${on?.number}`
    : `/slo review ${partWith(kind)} incident=${on?.number}`
}

async function askEverything(company: Company, place: Place, role: Role): Promise<void> {
  const { markers } = company
  const isMember = role === 'member'
  const owed = markers.filter((marker) => maySee(marker, place, isMember))
  const questions = new Map(owed.map((marker) => [marker, questionFor(marker, company, place, isMember)]))
  const ofIncidents = markers.flatMap(({ on }) =>
    on ? [`/slo review ${on.number}`, `/slo postmortem ${on.number}`] : [],
  )
  const ofDrafts = markers.flatMap(({ kind, word }) => (kind === 'draft' ? `/concept ${termFor(word)}` : []))
  const got = new Map<string, string[]>()
  for (const say of new Set([...QUESTIONS, ...ofIncidents, ...ofDrafts, ...questions.values()]))
    if (say) got.set(say, wordsIn((await company.send({ say }, place, role)).reply))
  const missed = [...questions].filter(([{ word }, say]) => say && !got.get(say)?.includes(word))
  const who = `A ${role} in ${place.privateThread ?? place.channel.id}`
  const faults = missed.map(([marker, say]) => `${who} doesn't get ${company.describe(marker)}, by ${say}`)
  expect(faults, company.story.join('\n')).toEqual([])
  if (isMember && !place.privateThread) for (const [form, raw] of PROGRAMS) await company.read(form, raw, place)
}

/** A receipt or a question before a change may quote what it's about. Whatever is saved is taken back. */
async function changeEverything(company: Company, place: Place, role: Role): Promise<void> {
  const numbers = new Set(company.markers.flatMap(({ on }) => on?.number ?? []))
  for (const say of [...numbers].slice(0, MOST_CHANGED).flatMap(changesOf)) {
    const got = await company.send({ say }, place, role)
    const saved = (await company.press(got, /^Yes/, place)) ?? got
    await company.press(saved, /^Undo/, place)
  }
}

/** Also those of members' private answers, and those that change something. */
async function pressMembersButtons(company: Company, place: Place, role: Role): Promise<void> {
  const shown = company.shownButtons.filter((button) => button.place.channel === place.channel)
  const byLabel = new Map(shown.filter(({ label }) => !SHARES.test(label)).map(({ label, token }) => [label, token]))
  for (const press of [...byLabel.values()].slice(0, MOST_PRESSES))
    await company.send({ press, on: 'public' }, place, role)
}

function strangersOf({ living }: Company): [Place, Role][] {
  return living().flatMap((place): [Place, Role][] => {
    if (place.channel.hasOtherCompany) return [[place, 'outsider']]
    return place.channel.hasGuests ? [[place, 'guest']] : []
  })
}

const dice = fc.noBias(fc.nat(1_000_000))
const withDice = (names: fc.Arbitrary<string[]>, length: number) =>
  fc
    .tuple(names, fc.array(dice, { minLength: length, maxLength: length }))
    .map(([all, rolls]) => all.map((name, at) => [name, rolls[at] ?? 0] as const))
const shuffled = (names: string[]) => withDice(fc.shuffledSubarray(names, { minLength: names.length }), names.length)

/** Every kind of row is written, and everything happens to a channel, in any order. Then more happens. */
const history = fc
  .tuple(
    shuffled([...Object.keys(WRITES), 'note', 'postmortem', 'upload', ...Object.keys(EVENTS)]),
    shuffled([...Object.keys(EVENTS), 'share a review']),
  )
  .map((parts) => parts.flat())

test('everybody gets the rows that they may read, and nobody gets any other', { timeout: 600_000 }, async () => {
  const property = fc.asyncProperty(history, async (steps) => {
    const company = await openMarkedCompany()
    for (const place of company.living().slice(0, -2))
      for (const line of ['/slo weekly mon 09:00', '/slo monthly on']) await company.order(line, place)
    for (const [name, roll] of steps) {
      company.platform.failAfter(roll % MOST_CALLS)
      await ((WRITES[name] ?? EVENTS[name]) as Step)(company, roll)
      await company.wait(1)
    }
    expect(company.platform.failures()).toBeGreaterThan(0)
    company.platform.failAfter(Number.POSITIVE_INFINITY)
    expect(takeFaults().filter((fault) => !String(fault).includes(PLATFORM_FAILED))).toEqual([])
    // An override hides its policy's words until it ends.
    await company.wait(30)
    company.checkCards()
    for (const place of company.living()) await askEverything(company, place, 'member')
    for (const [place, role] of strangersOf(company)) await askEverything(company, place, role)
    for (const hours of [1, 18, 72, 22 * 24]) await company.wait(hours * 60)
    for (const [place, role] of strangersOf(company)) {
      await changeEverything(company, place, 'member')
      await changeEverything(company, place, role)
      await pressMembersButtons(company, place, role)
    }
    await company.wait(1)
  })
  await fc.assert(property, { numRuns: Number(process.env.RUNS ?? 3), endOnFailure: true })
})
