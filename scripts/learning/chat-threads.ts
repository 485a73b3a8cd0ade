// Parses the labelled threads in `training/reviews/chat`.

import { splitIntoItems } from '../../src/assistant/talk/reading/message-items.ts'
import { SIGNS, type Sign } from '../../src/old/english/overheard/signs.ts'
import type { Item } from '../../src/old/features/review/imports/message-quotes.ts'
import type { Ms } from '../../src/store/schema.ts'

export interface LabelledThread {
  readonly header: string
  readonly zone: string
  /** Undefined if it tells of no outage. */
  readonly start: Ms | undefined
  readonly end: Ms | undefined
  readonly percent: number
  readonly hasPhases: boolean
  readonly items: readonly Item[]
  /** The kinds of each item. */
  readonly kinds: readonly (readonly Sign[])[]
}

const MESSAGE = /^(\d\d:\d\d) (\S+?)(\(app\))? \[([a-z,]*)\] (.+)$/

/** Throws for a line that can't be read. */
export function parseThread(text: string): LabelledThread {
  const [header = '', ...lines] = text.split('\n')
  const [, , firstDay = '', ...settings] = header.split(' ')
  const told: Record<string, string | undefined> = Object.fromEntries(settings.map((each) => each.split('=')))
  const { zone = 'UTC', from, to, share } = told
  const instant = (time: string, day: string): Ms =>
    Temporal.PlainDateTime.from(time.includes('T') ? time : `${day}T${time}`).toZonedDateTime(zone).epochMilliseconds
  const percent = Number(share) || 100
  let day = firstDay
  const labelled = lines.flatMap((line) => {
    if (line.startsWith('@ ')) {
      day = line.slice(2)
      return []
    }
    const [, time, author = '', app, marks = '', said = ''] = MESSAGE.exec(line) ?? []
    const kinds = (marks || 'talk').split(',').map((mark) => (mark === 'share' && percent === 100 ? 'everybody' : mark))
    if (!time || kinds.some((kind) => !SIGNS.includes(kind as Sign))) throw new Error(`can't read the line ${line}`)
    const message = {
      author,
      text: said.replaceAll('\\n', '\n'),
      at: instant(time, day),
      isApp: !!app,
      zone: told[author],
    }
    return splitIntoItems(message).map((item) => ({ item, kinds: kinds as Sign[] }))
  })
  return {
    header,
    zone,
    start: from ? instant(from, firstDay) : undefined,
    end: to && to !== 'none' ? instant(to, firstDay) : undefined,
    percent,
    hasPhases: 'waves' in told,
    items: labelled.map(({ item }) => item),
    kinds: labelled.map(({ kinds }) => kinds),
  }
}
