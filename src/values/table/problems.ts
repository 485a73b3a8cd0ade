// What stops an import: a fault in the file, or a question that the asker can answer with a button.

import { amendingRefusal, Refusal } from '../../lib/refusal.ts'
import { mapInSlices } from '../../lib/runtime/jobs.ts'

/** What an import may ask about. Each answer is an option of the button's call. */
export const QUESTION_TOPICS = [
  'dates',
  'zone',
  'length',
  'trust',
  'end',
  'share',
  'running',
  'long',
  'name',
  'services',
  'state',
  'open',
  'blank',
  'also',
  'noted',
  'phases',
  'columns',
  'degraded',
  'probes',
  'states',
  'checks',
  'marked',
  'same',
] as const
export type Answers = { readonly [About in (typeof QUESTION_TOPICS)[number]]?: string | undefined }

export class ImportQuestion extends Error {
  readonly about: keyof Answers
  /** The label of each answer, by its value. */
  readonly choices: Readonly<Record<string, string>>
  /** If the answer can also be typed freely: the value that its option reads a typed answer against. */
  readonly unanswered: string | undefined

  constructor(about: keyof Answers, question: string, choices: ImportQuestion['choices'], unanswered?: string) {
    super(question)
    this.about = about
    this.choices = choices
    this.unanswered = unanswered
  }
}

export const badFile = (message: string): Refusal => new Refusal('bad-csv', message, '/slo import')

/** The file may well be a table of incidents, but its columns have names that aren't known. */
export class UnknownLayout extends Refusal {
  constructor(message: string) {
    super('bad-csv', message, '/slo import')
  }
}

export const faultAt = (where: string, message: string): Refusal =>
  badFile(`${where}: ${message} I haven't imported anything.`)

/** Runs `read`, and adds the place in the file to any Refusal that it throws. */
export const at = <T>(where: string, read: () => T): T =>
  amendingRefusal(read, ({ message }) => faultAt(where, message))

/** A `flatMap` that adds the row's place in the file to any Refusal, and yields to the event loop now and then. */
export async function mapRows<Row extends { readonly where: string }, T>(
  rows: readonly Row[],
  read: (row: Row) => readonly T[],
): Promise<T[]> {
  return (await mapInSlices(rows, (row) => at(row.where, () => read(row)))).flat()
}

export const FORMATS = 'I import incidents from CSV or JSON, and SLOs from OpenSLO, Sloth or Pyrra.'

export const MOST_ROWS = 20_000
export const tooManyRows = (): Refusal =>
  new Refusal(
    'too-many',
    'I can import at most 20,000 rows at once. Split the file, and keep the header in each part.',
    '/slo import',
  )
