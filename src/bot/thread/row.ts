// Writes a thread as a row and reads it back, also from the rows of releases that had no version yet.

import { type Call, sloCall } from '../../declarations/call.ts'
import type { Asker } from '../../declarations/context.ts'
import { drop, type Question } from '../../declarations/question.ts'
import { unlessRefused } from '../../declarations/refusal.ts'
import type { Calculation, OpenQuestion, Thread } from '../../declarations/thread.ts'
import type { Clock } from '../../declarations/values.ts'
import { formOf } from '../../english/numbers/forms.ts'
import { readOutages } from '../../values/outage/options.ts'
import { readReport } from '../../values/outage/report.ts'

const VERSION = 2

export const printThread = (thread: Thread): string => JSON.stringify({ version: VERSION, ...thread })

/** The first format: one question, with everything else inside it. */
interface FirstRow extends Question {
  readonly about?: Call
  readonly subject?: Call
  readonly pending?: Calculation
  readonly offered?: Call
  readonly unfinished?: Calculation
  readonly waitsFor?: string
  readonly waitsUntil?: number
  readonly calculation?: Calculation
}

export function parseThread(row: string, asker: Pick<Asker, 'now'>): Thread {
  const now = asker.now.epochMilliseconds
  // An outage that is still running has gone on since the row was written.
  const { version, ...thread } = JSON.parse(row, (_, value) =>
    value?.running && value.from < now ? { ...value, seconds: (now - value.from) / 1000 } : value,
  )
  return version === undefined ? converted(row, { now: asker.now, zone: 'UTC' }) : thread
}

function converted(row: string, clock: Clock): Thread {
  // An outage had its times as text: "2026-11-22 14:02-14:49 UTC".
  const first: FirstRow = JSON.parse(row, (_, value) => {
    if (typeof value?.at !== 'string') return value
    const { at, ...outage } = value
    return { ...readReport(at, clock).outages[0], ...outage }
  })
  const {
    about,
    subject = about,
    pending,
    offered,
    unfinished = pending,
    waitsFor = '',
    waitsUntil = 0,
    calculation,
    ...question
  } = first
  const isSaved = about !== undefined && about.form !== 'offer'
  const { name, incident, outages } = ((about?.raw.incident ?? about?.raw.outages) ? about : subject)?.raw ?? {}
  const told = isSaved ? outages && unlessRefused(() => readOutages(outages, clock)) : question.facts.outages
  const { revision, target, period, as } = about?.raw ?? {}
  const call =
    offered ??
    unfinished?.call ??
    (question.open === 'which'
      ? formOf(question)?.call
      : about?.form === 'offer'
        ? sloCall('set', about.raw)
        : undefined)
  // The ledger's questions didn't say who was asked, so a write of theirs is left to its button.
  const awaited: OpenQuestion | undefined =
    call && (unfinished?.option ? { kind: 'value', call, option: unfinished.option } : { kind: 'confirm', call })
  return drop({
    about,
    calculation,
    question: question.wanted === 'other' ? undefined : { ...question, ...(isSaved && { isSaved }) },
    subject: {
      ...(isSaved ? { slo: name } : { target: question.facts.target, window: question.facts.window }),
      incidents: incident === undefined || subject?.form === 'remove' ? [] : [Number(incident)],
      told: told || [],
    },
    scenario:
      about?.form === 'would' && (target ?? period ?? as)
        ? { target, period, ...(as && { incident: Number(incident), change: readReport(as, clock).change }) }
        : undefined,
    undo: about && revision ? sloCall('undo', about.raw) : undefined,
    pending: awaited && { ...awaited, waitsFor, waitsUntil },
  })
}
