// Prometheus as commands use it, and what it measures. src/features/prometheus/ implements it.

import type { Ms } from '../../store/schema.ts'
import type { TimeSpan } from '../../values/types.ts'

/** Selectors are as `readSelector` writes them. `ratio` is a recorded error ratio, for a tool's rule whose counters aren't known. */
export type Indicator = { readonly selector: string; readonly origin?: Origin } & (
  | { readonly kind: 'errors' | 'good'; readonly total: string }
  | { readonly kind: 'up' | 'ratio'; readonly total?: undefined }
)

/** The Sloth or Pyrra SLO that an indicator was taken from. */
export interface Origin {
  readonly tool: 'Sloth' | 'Pyrra'
  readonly name: string
  /** Percent, such as '99.9'. */
  readonly target: string
  readonly days: number
}

/** Steps without samples are left out of every list of steps. */
export interface Step extends TimeSpan, Counts {
  /** Set after a gap that the counters ran on through: this step has everything that they counted since then. */
  readonly since?: Ms | undefined
  /** Some of its counts are from series that came back after missing a whole step. */
  readonly hasResumed?: boolean
  /** Set if it was counted again from raw samples, as a burn's steps are. */
  readonly minutes?: readonly Minute[] | undefined
  /** It's beside a gap, and begins with its first sample or ends with its last. */
  readonly hasExactEdges?: true
  /** It may lack errors from before a restart, because its raw samples couldn't be read. */
  readonly isRough?: true
  /** What's counted in a minute, going by the last scrapes. Only the latest step of a running burn has it. */
  readonly rateNow?: Counts | undefined
}

/** Its counts are shares of scrape intervals, so an outage's errors reach up to one of those beyond its edges. */
export interface Minute extends TimeSpan, Counts {}

/** What decides whether errors are a burn that is worth counting exactly. */
export interface Objective {
  /** The share that may fail, 0.001 for 99.9%. */
  readonly allowed: number
  readonly windowMs: Ms
}

/** Requests, or seconds for a gauge. */
export interface Counts {
  readonly bad: number
  readonly total: number
}

/** Methods reject with NoData if the server fails or takes too long. */
export interface Prometheus {
  /** If it takes longer than `waitMs`, it goes on filling the cache for the next question. */
  steps(
    indicator: Indicator,
    objective: Objective,
    span: TimeSpan,
    now: Ms,
    waitMs?: number,
  ): Promise<readonly Step[]>
  /** Throws a Refusal for selectors that can't be right. Resolves to false if no series of errors exists yet. */
  check(indicator: Indicator, window: TimeSpan): Promise<boolean>
  /** What's wrong if a selector matches several buckets of a histogram. `steps` rejects with the same words. */
  bucketProblem(indicator: Indicator, span: TimeSpan): Promise<string | undefined>
  /** Rejects unless the earliest claim on each of the indicator's series is open. */
  checkClaims(indicator: Indicator, claims: readonly Claim[], span: TimeSpan, waitMs?: number): Promise<void>
  /** Only for counters. With `waitMs`, it may be a result from the last minutes, such as one that came too late. Without, it's read afresh. */
  breakdown(indicator: Indicator, span: BreakdownSpan, now: Ms, waitMs?: number): Promise<Breakdown>
  /** A slice and the rest over time, in steps of five minutes or more. */
  sliceSteps(indicator: Indicator, slice: Slice, span: TimeSpan, waitMs?: number): Promise<readonly SliceStep[]>
  discover(now: Ms): Promise<DiscoveredSlos>
  /** The share of the budget that Sloth or Pyrra says is spent, if it records that and the server answers soon. Never rejects. */
  recordedFigure(origin: Origin, now: Ms): Promise<number | undefined>
  readonly lookups: Lookups
}

/** An SLO measures the series that match all of these selectors. Their label values belong to the earliest that does. */
export interface Claim {
  readonly selectors: readonly string[]
  /** Whether the readers may see that SLO's label values. */
  isOpen(): Promise<boolean>
}

/** What a language model may ask. Methods reject with a Refusal whose words are for the model. */
export interface Lookups {
  /** What there is to query in the scope of these indicators. */
  catalogue(indicators: readonly Indicator[], now: Ms): Promise<Catalogue>
  /** Runs PromQL in the scope of these indicators, unless that would cost too much or read series whose claim isn't open. */
  query(
    text: string,
    range: QueryRange,
    scope: readonly Indicator[] | 'all',
    claims?: readonly Claim[],
  ): Promise<QueryResult>
}

export interface Catalogue {
  /** As selectors. */
  readonly scopes: readonly string[]
  /** `buckets` are a histogram's values of `le`. */
  readonly metrics: readonly {
    readonly name: string
    readonly labels: readonly string[]
    readonly buckets: readonly string[]
  }[]
}

export interface QueryRange extends TimeSpan {
  readonly step: Ms
}

export interface QueryResult {
  /** As it was sent, with the scope's matchers. */
  readonly query: string
  /** The times of its points, which a server may have moved. */
  readonly range: QueryRange
  /** What the server remarks on the query. They may quote a label's value. */
  readonly warnings: readonly string[]
  readonly series: readonly {
    readonly labels: Readonly<Record<string, string>>
    readonly points: readonly (readonly [at: Ms, value: number])[]
  }[]
  /** The label values of the series that it read. A query can make up any other, as with `label_replace`. */
  readonly storedValues: ReadonlySet<string>
}

export interface DiscoveredSlos {
  readonly slos: readonly (Indicator & { readonly origin: Origin })[]
  /** The names of those whose target or window isn't recorded. */
  readonly incomplete: readonly string[]
}

// Where an outage failed, by the labels of its SLO's series. Label values are as `labelText` writes them.

/** The series that have one of the given values for each of these labels. */
export type Slice = Readonly<Record<string, readonly string[]>>

/**
 * - `slice`: only these series failed more than usual
 * - `even`: no label stands out
 * - `uneven`: it wasn't even by these labels, but no one slice has it all, as with two faults at once
 * - `usual`: there were no more errors than in the hour before
 * - `few`: there were too few errors to tell
 * - `unlabelled`: no label tells the requests apart
 */
export type Finding =
  | ({ readonly kind: 'slice'; readonly slice: Slice } & Counts)
  | { readonly kind: 'even' | 'uneven'; readonly labels: readonly string[] }
  | { readonly kind: 'usual' | 'few' | 'unlabelled' }

export interface LabelCounts {
  readonly label: string
  /** It says how a request ended, as a status code does, so it's never a part of a slice. */
  readonly isOutcome: boolean
  /** How many values it has. `rows` only has those with the most errors. */
  readonly values: number
  readonly rows: readonly (Counts & { readonly value: string })[]
}

export interface SeriesChange {
  /** To the minute. */
  readonly at: Ms
  readonly kind: 'appeared' | 'vanished' | 'restarted'
  readonly label: string
  readonly value: string
}

export interface Breakdown extends TimeSpan, Counts {
  readonly finding: Finding
  readonly labels: readonly LabelCounts[]
  /** In order of time. */
  readonly changes: readonly SeriesChange[]
}

export interface SliceStep extends TimeSpan {
  readonly inside: Counts
  readonly outside: Counts
}

export interface BreakdownSpan extends TimeSpan {
  /** The errors began and ended at its edges, so a scrape across an edge has none from outside it. */
  readonly isWholeBurn: boolean
}

/** With what the SLO's steps add. */
export interface SloBreakdown extends Breakdown {
  /** Its requests over those of the same time a day earlier. Null if either has a gap. */
  readonly trafficRatio: number | null
  /** As every other reply counts its time, which may differ a little from the sum of its series. Earlier releases didn't store it. */
  readonly counted?: Counts
  /** How much of its time has no data. */
  readonly gapMs: Ms
  /** Its bad requests were too slow, and didn't fail. */
  readonly isLatency: boolean
}
