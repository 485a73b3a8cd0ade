// What a language model replies when it reads talk, written as a test would say it.

interface Item {
  /** By default the first outage is the one that the thread has been about, and all else is new. */
  readonly id?: string
  /** Words of the messages that it rests on. By default that's all the new messages that people wrote to each other. */
  readonly from?: string | readonly string[]
  readonly state?: string
}

export interface FoundOutage extends Item {
  /** Such as "14:00-14:30 5%; 2026-12-10 ..15:00-15:10..? ?". A time without a day is on `day`, and "..15:00" is a first sign. */
  readonly phases?: string
  readonly slo?: string
  readonly [field: string]: unknown
}

export interface FoundLine extends Item {
  readonly kind: string
  /** Words of the record's line that it changes. */
  readonly was?: string
  readonly [field: string]: unknown
}

export interface Found {
  readonly about?: string
  readonly outages?: readonly (FoundOutage | string)[]
  readonly lines?: readonly FoundLine[]
  /** By default, the day of the request. */
  readonly day?: string
}

function phasesOf(written: string, usualDay: string) {
  return written.split('; ').map((phase) => {
    const [, day = usualDay, start, end = '', share = '?'] =
      /^(?:(\S{10}) )?([\d:.]+)?-(\S+)(?: (.+))?$/.exec(phase) ?? []
    return {
      start: start ? `${day} ${start}`.replace(`${day} ..`, `?..${day} `) : day,
      end: end.includes(':') ? `${day} ${end}` : end,
      share,
    }
  })
}

/** A reading that finds these outages and lines. It's about the first outage, on the first SLO, and the lines are of that one. */
export const finds =
  ({ about, outages = [], lines = [], day }: Found) =>
  (request: string): string => {
    const messages = request
      .split(/\n(?! {4})/)
      .filter((line) => /^\[\d+\]/.test(line) && !/\((to Nines|the question)/.test(line))
    const numberOf = (line: string): number => Number.parseInt(line.slice(1), 10)
    const isNew = (line: string): boolean => request.indexOf(line) > request.lastIndexOf('\nNEW\n')
    const sources = (from: Item['from']): number[] =>
      (from
        ? [from].flat().flatMap((words) => messages.filter((line) => line.includes(words)))
        : messages.filter(isNew)
      ).map(numberOf)
    const today = day ?? /Now: \w+ (\S+)/.exec(request)?.[1] ?? ''
    const slo = /SLOs: ([^,\n]+)/.exec(request)?.[1]?.replace(/^none$/, '?')
    const lineId = (words: string) =>
      /"id":"(l\d+)"/.exec(request.split('\n').find((it) => it.startsWith('  {') && it.includes(words)) ?? '')?.[1]
    const own = /has been about (o\d+)/.exec(request)?.[1]
    const all = outages.map((given, at) => {
      const { phases, from, said, ...rest }: FoundOutage = typeof given === 'string' ? { phases: given } : given
      return {
        id: (at === 0 && own) || `o9${at}`,
        slo,
        state: 'real',
        ...rest,
        phases: phases ? phasesOf(phases, today).map((each) => ({ ...each, said })) : [],
        from: sources(from),
      }
    })
    const meant = about ?? all[0]?.id ?? own ?? ''
    return JSON.stringify({
      about: meant,
      outages: all,
      lines: lines.map(({ was, from, ...line }, at) => ({
        id: (was && lineId(was)) || `l9${at}`,
        outage: meant,
        ...line,
        from: sources(from),
      })),
    })
  }
