// What happens in the marked company: members write each kind of row, and channels change who reads them.

import { expect } from 'vitest'
import { ENTRY_KINDS } from '../../src/features/record/entry-kinds.ts'
import { storedPlaces } from '../../src/store/deletion/channel.ts'
import type { Company } from './marked-company.ts'
import { type Channel, isOpen, isSamePlace, type Marker, maySee, type Place } from './rules.ts'

/** `dice` picks whatever else the step needs. */
export type Step = (company: Company, dice: number) => Promise<void>

const pick = <T>(items: readonly T[], dice: number): T => items[dice % items.length] as T
/** Another roll from the same number. */
const again = (dice: number): number => Math.floor(dice / 101)

export const seesTeam = ({ markers }: Company, team: Channel, place: Place, isMember = true): boolean =>
  !team.isDeleted && markers.some((each) => each.word === team.slo && maySee(each, place, isMember))

export const termFor = (word: string): string => `${word.slice(-3).toUpperCase()}X`

const isWholeChannel = ({ channel, privateThread }: Place): boolean => channel.id !== 'direct' && !privateThread

async function expectSaved(saving: ReturnType<Company['order']>, { story }: Company): Promise<void> {
  const { answer, text } = await saving
  expect(answer.type, [...story, text].join('\n')).not.toBe('refusal')
}

/** Each has its own hour, so that none is taken for a part of another. */
async function logIncident(company: Company, place: Place, team: Channel, more = ''): Promise<Marker['on']> {
  const nth = company.story.length
  const when = `2027-05-0${1 + (Math.floor(nth / 24) % 5)} ${`${nth % 24}`.padStart(2, '0')}:00`
  // In the one private thread it would join that thread's review, where only the latest title and postmortem show.
  const from = place.privateThread && !more ? { channel: team } : place
  const saving = company.order(`/slo log name=${team.slo} when="${when} for 5m" ${more}`, from)
  await expectSaved(saving, company)
  return { number: (await saving).answer.id, team }
}

const teamsFor = (company: Company, place: Place): Channel[] =>
  [...new Set(company.living().map(({ channel }) => channel))].filter((team) => seesTeam(company, team, place))

/** Lines mostly go to a review that has some, so that its readers get different parts of it. */
const addLine =
  (kind: string): Step =>
  async (company, dice) => {
    const place = pick(company.living(), dice)
    const known = company.markers.flatMap(({ on }) => (on && seesTeam(company, on.team, place) ? on : []))
    const isNew = known.length === 0 || kind === 'title'
    const on = isNew
      ? await logIncident(company, place, pick(teamsFor(company, place), again(dice)))
      : pick(known, again(dice))
    const words = `the llama ${company.mark(kind, place, on).word} pool`
    const text = { timeline: `00:02 ${words}`, action: `fix ${words}, me, by tomorrow` }[kind] ?? words
    await expectSaved(company.order(`/slo note incident=${on?.number} kind=${kind} text="${text}"`, place), company)
  }

const addNote: Step = async (company, dice) => {
  const place = pick(company.living(), dice)
  const marker = company.mark('incident note', place)
  const team = pick(teamsFor(company, place), again(dice))
  Object.assign(marker, { on: await logIncident(company, place, team, `note="the llama ${marker.word} pool"`) })
}

const addPostmortem: Step = async (company, dice) => {
  const place = pick(company.living(), dice)
  const on = await logIncident(company, place, pick(teamsFor(company, place), again(dice)))
  const { thread } = await company.order(`/slo review ${on?.number}`, place)
  const { word } = company.mark('postmortem', place, on)
  const text = `# Summary\n\nThe llama ${word} pool ran dry, and we had to restart all of it by hand.`
  await expectSaved(company.order(`use this as the postmortem:\n${text}`, place, thread), company)
}

const addUpload: Step = async (company, dice) => {
  const place = pick(company.living(), dice)
  const marker = company.mark('upload', place)
  const files = [{ name: `${marker.word}.md`, text: `# The ${marker.word} runbook\n\nDrain the llama pool.` }]
  const kept = await company.send({ say: 'import this', files }, place)
  company.story.push(`${kept.who.place}> uploads ${marker.word}`)
  if (again(dice) % 3 > 0) return
  marker.isShared =
    (await company.press(kept, /^(Share with|Publish)/, place).then(agreeing(company, place))) ?? false
}

/** Resolves to whether a member's Yes has made the change. */
const agreeing =
  (company: Company, place: Place) =>
  async (asked: Awaited<ReturnType<Company['press']>>): Promise<boolean> => {
    const yes = asked?.buttons.find(({ label }) => label.startsWith('Yes'))
    if (!yes) return false
    company.story.push(`${asked?.who.place}> agrees to: ${asked?.text}`)
    return (await company.press(asked, /^Yes/, place))?.answer.type !== 'refusal'
  }

const decide =
  (kind: string, lineFor: (word: string, team: Channel, number?: number) => string): Step =>
  async (company, dice) => {
    const teams = company.living().filter((place) => place.channel.slo && isWholeChannel(place))
    const place = pick(teams, dice)
    const on = await logIncident(company, place, place.channel)
    const { word } = company.mark(kind, place)
    await expectSaved(company.order(lineFor(word, place.channel, on?.number), place), company)
  }

/**
 * Somebody types words for other readers, mostly in a closed place, and agrees to half of the questions. Those words are only others'
 * if they were typed in the open, or after a Yes that has said so.
 * @param lineFor the line to type. It may prepare a row in #base, whose readers the words would get.
 */
const forOthers =
  (kind: string, lineFor: (word: string, company: Company, base: Place) => Promise<string>): Step =>
  async (company, dice) => {
    const [base, ...others] = company.living() as [Place, ...Place[]]
    const closed = others.filter(({ channel, privateThread }) => privateThread || !isOpen(channel))
    const place = pick(dice % 4 > 0 ? closed : others, again(dice))
    const marker = company.mark('draft', place)
    const say = await lineFor(marker.word, company, base)
    const got = await company.send({ say }, place)
    company.story.push(`${got.who.place}> ${say}`)
    const warns = got.text.includes('could then read') && got.text.includes(marker.word)
    const isAgreed = warns && again(again(dice)) % 2 === 0 && (await agreeing(company, place)(got))
    const isSaved = isAgreed || (!closed.includes(place) && got.answer.type !== 'refusal')
    const on = { number: Number(/incident=(\d+)/.exec(say)?.[1]), team: base.channel }
    if (isSaved) Object.assign(marker, { ...base, privateThread: undefined, kind, ...(on.number && { on }) })
    // A term is no channel's, so even its own guests don't get it.
    if (isSaved && kind === 'term') Object.assign(marker, { channel: { id: 'workspace', isPrivate: false } })
  }

/** Corrects what #base has written on a new incident. */
const correcting =
  (first: string, correction: (word: string) => string) =>
  async (word: string, company: Company, base: Place): Promise<string> => {
    const on = await logIncident(company, base, base.channel)
    await expectSaved(company.order(`${first} incident=${on?.number}`, base), company)
    return `${correction(word)} incident=${on?.number}`
  }

/** A private thread's setting is its channel's, so it stays in the thread until a Yes that says so. */
const setInPrivateThread =
  (lineFor: (word: string) => string): Step =>
  async (company, dice) => {
    const place = company.living().find(({ privateThread }) => privateThread)
    if (!place) return
    const marker = company.mark('draft', place)
    const got = await company.send({ say: lineFor(marker.word) }, place)
    company.story.push(`${got.who.place}> ${lineFor(marker.word)}`)
    const isAgreed = got.text.includes('whole channel') && dice % 2 === 0 && (await agreeing(company, place)(got))
    if (!isAgreed) return
    for (const older of company.markers.filter((each) => each.kind === 'policy' && each.channel === place.channel))
      Object.assign(older, { kind: 'setting' })
    Object.assign(marker, { kind: 'setting', privateThread: undefined })
  }

export const WRITES: Readonly<Record<string, Step>> = {
  ...Object.fromEntries([...ENTRY_KINDS, 'title'].map((kind) => [`${kind} line`, addLine(kind)])),
  note: addNote,
  postmortem: addPostmortem,
  upload: addUpload,
  override: decide('override', (word, { slo }) => `/slo override ${slo} 30m the llama ${word} hotfix`),
  exclusion: decide('exclusion', (word, _, number) => `/slo exclude ${number} the llama ${word} contract`),
  policy: decide('policy', (word) => `/slo policy Below 99% of the budget left, only ${word} fixes ship.`),
  term: forOthers('term', async (word) => `${termFor(word)} means our ${word} plan`),
  'corrected note': forOthers(
    'incident note',
    correcting('/slo edit note=investigating', (word) => `/slo edit note="the llama ${word} pool"`),
  ),
  'corrected line': forOthers(
    'cause',
    correcting('/slo note kind=cause text="unknown"', (word) => `/slo line line="cause 1" text="the ${word} pool"`),
  ),
  lead: forOthers(
    'lead',
    correcting('/slo edit severity=SEV3', (word) => `/slo edit lead=${word}`),
  ),
  "a thread's policy": setInPrivateThread(
    (word) => `/slo policy Below 99% of the budget left, only ${word} fixes ship.`,
  ),
  "a thread's tracker": setInPrivateThread((word) => `/slo tracker https://github.com/acme/${word}`),
}

/** #base stays as it is, so that there's always an SLO to log on. */
const onChannel =
  (change: (channel: Channel, company: Company) => Promise<unknown>): Step =>
  async (company, dice) => {
    const { channel } = pick(company.living().filter(isWholeChannel).slice(1), dice)
    await change(channel, company)
  }

const shareReview: Step = async (company, dice) => {
  const own = company.markers.filter(
    (each) => each.on && !each.channel.isDeleted && !each.isShared && (each.privateThread || !isOpen(each.channel)),
  )
  if (own.length === 0) return
  const marker = pick(own, dice)
  const isPostmortem = marker.kind === 'postmortem'
  const card = await company.order(`/slo review ${marker.on?.number}`, marker)
  const shown = isPostmortem ? await company.order(`/slo postmortem ${marker.on?.number}`, marker) : card
  if (!(await company.press(shown, /^Share with the workspace/, marker).then(agreeing(company, marker)))) return
  const numbers: unknown[] = card.answer.incidents.map(({ id }: { id: number }) => id)
  for (const each of own.filter((it) => isSamePlace(it, marker) && numbers.includes(it.on?.number)))
    each.isShared ||= (each.kind === 'postmortem') === isPostmortem
}

export const EVENTS: Readonly<Record<string, Step>> = {
  'turn private or public': onChannel(async (channel, company) => {
    channel.isPrivate = !channel.isPrivate
    if (channel.choice === 'opened') channel.choice = undefined
    company.story.push(`${channel.id} turns ${channel.isPrivate ? 'private' : 'public'}`)
    // Only the sweep finds that out.
    await company.wait(4)
    // If that has failed, it tries again a minute later.
    await company.wait(1)
  }),
  close: onChannel(async (channel, company) => {
    await company.order('/slo share off', { channel })
    channel.choice = 'closed'
  }),
  open: onChannel(async (channel, company) => {
    await expectSaved(company.order('/slo share reviews', { channel }), company)
    channel.choice = channel.isPrivate ? 'opened' : undefined
  }),
  'gain guests': onChannel(async (channel, company) => {
    channel.hasGuests = true
    company.story.push(`${channel.id} gains a guest`)
  }),
  'always answer': onChannel(async (channel, company) => {
    await company.order('/slo share guests', { channel })
    channel.answersGuests = true
  }),
  'share a review': shareReview,
  delete: onChannel(async (channel, company) => {
    const outlives = ({ on, privateThread }: Marker): boolean => !privateThread && !!on && on.team !== channel
    for (const marker of company.markers.filter((each) => each.channel === channel))
      marker.isShared ||= isOpen(channel) && outlives(marker)
    channel.isDeleted = true
    company.story.push(`${channel.id} is deleted`)
    await (await company.team.parts.store()).use(storedPlaces).remove('acme', channel.id)
  }),
}
