// Writes a thread as a row and reads it back, also from the two formats of earlier releases.

import { isDeepStrictEqual } from 'node:util'
import { type Call, partsOf, sloCall } from '../../declarations/call.ts'
import type { Asker } from '../../declarations/context.ts'
import { drop, type Question } from '../../declarations/question.ts'
import { answersTo, type OpenQuestion, type QuestionBack } from '../../declarations/question-back.ts'
import { unlessRefused } from '../../declarations/refusal.ts'
import type { Calculation, Thread } from '../../declarations/thread.ts'
import type { Clock } from '../../declarations/values.ts'
import { formOf } from '../../english/numbers/forms.ts'
import { readOutages } from '../../values/outage/options.ts'
import { readReport } from '../../values/outage/report.ts'
import { writeKeys } from './answered-question.ts'

const VERSION = 3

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
  if (version === VERSION) return thread
  return fromSecondFormat(version === undefined ? fromFirstFormat(row, { now: asker.now, zone: 'UTC' }) : thread)
}

/** The second format, up to version 1.2: one open question, and what belongs to it in other parts of the thread. */
interface SecondRow extends Thread {
  readonly pending?: OpenQuestion | undefined
  /** A value that the review hasn't counted. */
  readonly offered?: string
  readonly proposedZone?: string
  readonly calculation?: (Calculation & { readonly value?: string }) | undefined
}

function fromSecondFormat({ pending, offered, proposedZone: zone, ...thread }: SecondRow): Thread {
  const { value, ...calculation } = thread.calculation ?? {}
  const waiting = [...(thread.waiting ?? [])]
  if (offered && !waiting.some((each) => each.value === offered))
    waiting.unshift({ calls: [], keys: [], value: offered })
  if (pending) {
    // The list already had an entry for an open offer to change a review.
    const keys = answersTo(pending).flatMap(partsOf).flatMap(writeKeys)
    const entry = isDeepStrictEqual(waiting.at(-1)?.keys, keys) ? waiting.pop() : undefined
    waiting.push({ calls: [], keys, ...entry, question: drop({ ...pending, zone, value }) as OpenQuestion })
  }
  return drop({
    ...thread,
    calculation: thread.calculation && (calculation as Calculation),
    waiting: waiting.length > 0 ? waiting : undefined,
  })
}

function fromFirstFormat(row: string, clock: Clock): SecondRow {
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
  const awaited: QuestionBack | undefined =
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
