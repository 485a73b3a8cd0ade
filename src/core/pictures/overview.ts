// What the picture of a period shows: a bar for each SLO, and a strip of days.

export interface OverviewRow {
  readonly name: string
  readonly result: string
  readonly tone: 'good' | 'unsure' | 'bad' | 'none'
  /** The bar in words. */
  readonly figures: string
  /** What was spent, where 1 is the whole budget. A row without it has no bar. */
  readonly used?: number
}

export interface OverviewDay {
  /** Such as "3 May". */
  readonly label: string
  readonly dayOfMonth: number
  /** It's `unknown` before the record begins, and after today. */
  readonly state: 'outage' | 'quiet' | 'unknown'
}

export interface Overview {
  readonly title: string
  readonly rows: readonly OverviewRow[]
  /** Empty unless rows are left out. */
  readonly rowsNote: string
  readonly daysTitle: string
  readonly days: readonly OverviewDay[]
}
