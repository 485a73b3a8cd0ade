// What a step may change, and when the gate may open, worked out minute by minute. It shares no code with Nines.

export const MINUTE = 60_000
/** Of 99.9% over 30 days. With traffic, that's as many events, since there's one a second. */
const BUDGET_SECONDS = 2592

interface Stretch {
  readonly from: number
  /** Infinity while it's running. */
  readonly to: number
  readonly share: number
}

export interface Outage {
  readonly phases: readonly Stretch[]
  readonly counts: boolean
  readonly failed: number | undefined
}
export type State = ReadonlyMap<number, Outage>

interface Json {
  readonly phases?: readonly { from: string; to?: string; share: number }[]
  readonly planned?: true
  readonly excluded?: true
  readonly failed?: number
}

export const outageOf = ({ phases = [], planned, excluded, failed }: Json): Outage => ({
  phases: phases.map(({ from, to, share }) => ({
    from: Date.parse(from),
    to: to ? Date.parse(to) : Infinity,
    share,
  })),
  counts: !planned && !excluded,
  failed,
})

type Name = 'start' | 'end' | 'share' | 'relapse' | 'failed' | 'counts' | 'removal'
type Values = Partial<Record<'start' | 'end' | 'share', number>>

/** What somebody asks for. */
export interface Intent {
  /** Without one, it may be about any incident. */
  readonly id?: number | undefined
  readonly names?: readonly Name[] | 'all'
  /** It may add trouble anywhere. */
  readonly adds?: boolean
  /** It may move trouble from one incident to another. */
  readonly joins?: boolean
  /** The values in a sentence, or those that its Yes agrees to. */
  readonly said?: Values | undefined
  /** The question that a Yes answers. It has to name each incident that gets cheaper. */
  readonly asked?: string
  readonly restores?: State
  /** The record when its button was made. An incident that has changed since may not get cheaper. */
  readonly ifStill?: State
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

/** Nothing in these histories happens later. */
const HORIZON = Date.parse('2027-05-06T18:00Z')

/** The largest share in each minute. */
function minutesOf(outages: readonly (Outage | undefined)[]): Map<number, number> {
  const minutes = new Map<number, number>()
  for (const { from, to, share } of outages.flatMap((each) => (each?.counts ? each.phases : [])))
    for (let at = Math.ceil(from / MINUTE); at < Math.floor(Math.min(to, HORIZON) / MINUTE); at++)
      minutes.set(at, Math.max(share, minutes.get(at) ?? 0))
  return minutes
}

const liesIn = (inner: Map<number, number>, outer: Map<number, number>): boolean =>
  [...inner].every(([at, share]) => share <= (outer.get(at) ?? 0))

function isCheaper(before: Outage, after: Outage | undefined): boolean {
  if (!before.counts) return false
  const hasLowerCount = before.failed !== undefined && (after?.failed ?? -1) < before.failed
  return hasLowerCount || !liesIn(minutesOf([before]), minutesOf([after]))
}

function withValues(outage: Outage, { start, end, share }: Values): Outage {
  const [first, ...others] = outage.phases as [Stretch, ...Stretch[]]
  return {
    ...outage,
    phases: [{ from: start ?? first.from, to: end ?? first.to, share: share ?? first.share }, ...others],
  }
}

/** The values in which two versions of an outage with one phase differ. */
function differences(before: Outage, after: Outage | undefined): Name[] {
  if (!after) return ['removal']
  const [old] = before.phases
  const [next] = after.phases
  const differs: Record<Name, boolean> = {
    start: old?.from !== next?.from,
    end: before.phases.length === 1 && after.phases.length === 1 && old?.to !== next?.to,
    share: old?.share !== next?.share,
    relapse: after.phases.length !== before.phases.length,
    failed: before.failed !== after.failed,
    // Whatever grows counts again.
    counts: before.counts && !after.counts,
    removal: false,
  }
  return (Object.keys(differs) as Name[]).filter((name) => differs[name])
}

function problemWith(id: number, old: Outage, after: State, intent: Intent): string | false {
  const next = after.get(id)
  const { names = [], said, restores, ifStill, asked } = intent
  if (restores)
    return !(same(old, ifStill?.get(id)) && same(next, restores.get(id))) && 'undid more than its own step'
  const isLowered = isCheaper(old, next)
  if (intent.joins) return !liesIn(minutesOf([old]), minutesOf([...after.values()])) && 'lost time in a join'
  if (isLowered && ifStill && !same(old, ifStill.get(id))) return 'got cheaper by a button that knew other figures'
  if (names === 'all') return isLowered && !asked?.includes(`#${id}`) && 'got cheaper by a question on something else'
  if (intent.adds && !isLowered) return false
  if (intent.id !== undefined && intent.id !== id) return 'was changed by a step on another incident'
  const allowed: readonly string[] = said ? Object.keys(said) : names
  const isReshaped = allowed.includes('end') && old.phases.length > 1
  const mayMerge = allowed.includes('share') ? ['relapse'] : []
  const free = [...allowed, ...mayMerge, ...(isReshaped ? ['end', 'relapse', 'share'] : [])]
  const unnamed = differences(old, next).filter((name) => !free.includes(name))
  return unnamed.length > 0 && `changed its ${unnamed.join(' and ')}`
}

/** What a step has done that nobody asked for. */
export function checkChange(before: State, after: State, intent: Intent): string[] {
  return [...before].flatMap(([id, old]) => {
    const problem = !same(old, after.get(id)) && problemWith(id, old, after, intent)
    return problem ? `#${id} ${problem}` : []
  })
}

interface Reply {
  readonly text: string
  /** Of the button that was pressed, and the step under which it stood. */
  readonly label?: string | undefined
  readonly under?: Intent | undefined
}

/** Remembers what the list of incidents doesn't show. In doubt it forgets, so it never asks for too much. */
export class Reference {
  /** Corrections that nobody has answered. */
  private open: { id: number; said: Values }[] = []
  /** The last minute that each count stands for. */
  private countedUntil = new Map<number, number>()
  /** Each version of an outage that anybody has told of. */
  private told: Outage[] = []
  /** The trouble that was known at each override. */
  private overridden: Map<number, number>[] = []

  follow(before: State, after: State, intent: Intent, { text, label, under }: Reply): void {
    const isUntouched = ({ id, said }: (typeof this.open)[number]): boolean => {
      const old = before.get(id)
      const changed: string[] = old ? differences(old, after.get(id)) : ['removal']
      return !changed.some((name) => name in said || name === 'removal' || name === 'relapse')
    }
    // A correction repeats those before it, so one answer may be for them all.
    const isAnswered = ({ id }: (typeof this.open)[number]): boolean =>
      label !== undefined && /^(Keep it|Undo)/.test(label) && (under?.id ?? id) === id
    this.open = this.open.filter((each) => isUntouched(each) && !isAnswered(each))
    if (intent.id && intent.said && !label && text.includes(`Should I change #${intent.id}`))
      this.open.push({ id: intent.id, said: intent.said })
    for (const [id, { failed, phases }] of after) {
      const isRecounted = Array.isArray(intent.names) && intent.names.includes('failed') && intent.id === id
      if (failed !== before.get(id)?.failed || isRecounted || intent.restores)
        this.countedUntil.set(id, Math.max(...phases.map(({ to }) => to)))
    }
    this.told.push(...this.versions(after).map((each) => ({ ...each, counts: true })))
    if (text.includes('opened the gate')) this.overridden.push(minutesOf(this.told))
  }

  /** Each outage, and the same with the worst that has been said of each value. */
  private versions(state: State): Outage[] {
    return [...state].flatMap(([id, outage]) => {
      const [first] = outage.phases as [Stretch]
      const all = this.open.filter((each) => each.id === id).map(({ said }) => said)
      const worst = {
        start: Math.min(first.from, ...all.flatMap(({ start }) => start ?? [])),
        end: Math.max(first.to, ...all.flatMap(({ end }) => end ?? [])),
        share: Math.max(first.share, ...all.flatMap(({ share }) => share ?? [])),
      }
      return outage.phases.length > 1 ? outage : withValues(outage, worst)
    })
  }

  /** Why the gate may not be open. */
  objections(state: State): string[] {
    const versions = this.versions(state)
    if (this.overridden.some((known) => liesIn(minutesOf(versions), known))) return []
    const ids = [...state.keys()]
    const uncounted = versions.map((outage, at) => {
      const until = outage.failed === undefined ? 0 : (this.countedUntil.get(ids[at] as number) ?? Infinity)
      return { ...outage, phases: outage.phases.filter(({ from }, nth) => from > until && (nth > 0 || until === 0)) }
    })
    const failed = versions.reduce((total, each) => total + (each.counts ? (each.failed ?? 0) : 0), 0)
    const spent = failed + 60 * [...minutesOf(uncounted).values()].reduce((a, b) => a + b, 0)
    const isRunning = versions.some(({ counts, phases }) => counts && phases.some(({ to }) => to === Infinity))
    return [
      ...(isRunning ? ['an outage is running'] : []),
      ...(spent > BUDGET_SECONDS ? [`${spent} s are spent`] : []),
    ]
  }
}
