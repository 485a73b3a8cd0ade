// What the picture of an outage shows: the share that failed over time. Times run from 0 at its left edge to 1 at its right.

export interface GraphStretch {
  readonly from: number
  readonly to: number
}

export interface GraphMark {
  readonly at: number
  readonly text: string
}

export interface OutageGraph {
  readonly title: string
  /** What the shares are of, such as "Share of requests that failed". */
  readonly unit: string
  /** In order. A time that none of them covers has no share, which isn't the same as 0. */
  readonly steps: readonly (GraphStretch & { readonly share: number })[]
  readonly gaps: readonly GraphStretch[]
  /** When the outage ran, or may have. */
  readonly spells: readonly GraphStretch[]
  /** The labels of the outage's start and end, and of the picture's first and last time. */
  readonly edges: readonly [start: GraphMark, end: GraphMark]
  readonly limits: readonly GraphMark[]
  readonly peak: (GraphMark & { readonly share: number }) | undefined
  /** Lines of the review. Each is numbered in the plot, and written out below. */
  readonly marks: readonly GraphMark[]
}
