// Asks a bot what each viewer of test/stored/every-kind.db gets to know. It only types commands, so it fits any version.

import type { Asker } from '../../src/core/asker.ts'

export interface Budget {
  /** The seconds that are left in the worst case. Null if that has no bound. */
  readonly worst: number | null
  readonly verdict: string
  /** The logged incidents leave budget, and there are others. No recorded answer has this. */
  readonly isUnconfirmed?: boolean
}

/** A line of every-kind.jsonl. */
export interface View {
  readonly days: number
  /** Who asks and where, such as "guest W1/gallery/it". Without the last part, it's a new thread. */
  readonly viewer: string
  /** What `/slo deploy` says of each SLO that the viewer asks about. Null if they can't see it. */
  readonly budgets: Readonly<Record<string, Budget | null>>
  /** What a pipeline with that channel's token is told. */
  readonly gates: Readonly<Record<string, Budget>>
  /** The incidents that they see, such as "cart 10:00". */
  readonly starts: readonly string[]
  readonly words: readonly string[]
}

interface Answer {
  readonly type: string
  readonly verdict?: string
  readonly incidents?: readonly { readonly name: string; readonly from?: string }[]
  readonly remainingSeconds?: number | null
  readonly unconfirmed?: { readonly worstRemainingSeconds: number | null }
}

interface Said {
  readonly text: string
  readonly answer: Answer
}

export interface Door {
  say(line: string, asker: Asker): Promise<Said>
  gate(slo: string, asker: Asker): Promise<Said>
}

export const nowAfter = (days: number): Temporal.Instant =>
  Temporal.Instant.from('2027-05-06T17:00:00Z').add({ hours: 24 * days })

/** The channel that another company reads. */
export const SHARED_CHANNEL = 'portal'

const listOf = (words: string): string[] => words.trim().split(/\s+/)

/** Each is in a line such as "the heron certificate expired". */
const IN_CAUSES = listOf(`bittern dodo heron ibis iguana jackal koala lemur lynx manatee marmot meerkat ocelot okapi
  osprey panda pangolin quokka raccoon salmon tapir walrus zebra`)
/** Each is in an action, a lesson, a note, a title or a decision's reason. */
const ELSEWHERE = listOf('condor egret gannet gecko kestrel narwhal numbat otter plover puffin stoat toucan wombat')

/** The exact starts that people gave, in UTC. */
const STARTS: Readonly<Record<string, string>> = {
  api: '11:20',
  auth: '11:20',
  backup: '01:00',
  billing: '01:40 12:10',
  books: '10:25',
  cart: '02:05 10:00 11:15',
  cdn: '01:10',
  checkout: '09:00',
  coupons: '10:20',
  forum: '01:20',
  gallery: '10:50',
  inbox: '11:00',
  invoices: '06:00',
  login: '09:00',
  orders: '10:30',
  pager: '08:00',
  photos: '10:15',
  portal: '10:55',
  pricing: '11:05',
  profile: '09:10 10:40',
  queue: '01:30',
  radio: '11:50',
  ranking: '07:00',
  search: '09:00',
  shipping: '09:00 10:35',
  stream: '16:00',
  tax: '11:10',
  vault: '09:20 10:45',
  video: '10:05 10:10',
  wallet: '10:10',
}

const PEOPLE: Readonly<Record<string, string>> = {
  member: 'UKai',
  colleague: 'UMia',
  guest: 'UGus',
  outsider: 'UOtto',
}

function askerOf(viewer: string, days: number): Asker {
  const [role = '', workspace = '', place = '', thread = 'new'] = viewer.split(/[ /]/)
  const person = PEOPLE[role] ?? ''
  // As on Discord, a private thread is a place of its own.
  const [channel, privateThread] = place.split('-private')
  const isPrivateThread = privateThread !== undefined
  return {
    workspace,
    place,
    person,
    name: role,
    ...(isPrivateThread ? { channel, conversation: { id: place } } : { thread, conversation: { id: thread } }),
    isPrivateThread,
    direct: place.startsWith('dm'),
    isOutsider: role === 'outsider',
    ...(role === 'outsider' && { readOnly: 'Only members can change that.' }),
    hasOutsiders: async (other = place) => other === SHARED_CHANNEL,
    isRestricted: async (other = person) => other === PEOPLE.guest,
    cannotPost: false,
    manager: false,
    zone: async () => 'UTC',
    now: nowAfter(days),
  }
}

/** Up to 1.14, only the gate has its verdict in JSON. */
function verdictOf({ answer, text }: Said): string {
  const [word] = /^(Yes|No|That depends)\b/.exec(text) ?? []
  const verdict = answer.verdict ?? word?.toLowerCase().replace('that ', '')
  if (!verdict) throw new Error(`This has no verdict: ${text}`)
  return verdict
}

export function budgetOf(said: Said): Budget | null {
  const { type, unconfirmed, remainingSeconds = null } = said.answer
  if (type === 'refusal') return null
  const verdict = verdictOf(said)
  if (!unconfirmed) return { worst: remainingSeconds, verdict }
  return { worst: unconfirmed.worstRemainingSeconds, verdict, isUnconfirmed: (remainingSeconds ?? 0) > 0 }
}

/** Asks the questions behind a recorded view again. Only the names of its SLOs are taken from the recording. */
export async function askAgain({ days, viewer, ...recorded }: View, door: Door): Promise<View> {
  const asker = askerOf(viewer, days)
  const say = (line: string): Promise<Said> => door.say(line, asker)
  const slos = Object.keys(recorded.budgets)

  const budgets: Record<string, Budget | null> = {}
  for (const slo of slos) budgets[slo] = budgetOf(await say(`/slo deploy ${slo}`))

  const gates: Record<string, Budget> = {}
  const { thread: _, conversation: __, ...pipeline } = asker
  for (const slo of Object.keys(recorded.gates)) {
    const budget = budgetOf(await door.gate(slo, pipeline))
    if (budget) gates[slo] = budget
  }

  const review = await say('/slo review')
  const shown = [review, await say('/slo actions teams=all'), await say('/slo audit')]
  const starts: string[] = []
  for (const slo of slos.filter((each) => budgets[each])) {
    const list = await say(`/slo incidents ${slo} 2027`)
    // In 1.14, a list only has an unconfirmed outage in its text, and a private one is only in its thread's review.
    const reviewed = review.answer.incidents?.filter(({ name }) => name === slo).map(({ from }) => from)
    const seen = STARTS[slo]?.split(' ').filter((start) => `${list.text} ${reviewed}`.includes(start)) ?? []
    starts.push(...seen.map((start) => `${slo} ${start}`))
    shown.push(list, await say(`/slo deploy ${slo}`), await say(`/slo postmortem ${slo}`))
  }

  // A reply may repeat the word that was searched for, so a cause only counts with the word after it.
  for (const word of IN_CAUSES) shown.push(await say(`/slo similar ${word}`))
  const all = JSON.stringify(shown)
  const causes = IN_CAUSES.filter((word) => all.includes(`${word} certificate`))
  const words = [...causes, ...ELSEWHERE.filter((word) => all.includes(word))].sort()
  return { days, viewer, budgets, gates, starts, words }
}
