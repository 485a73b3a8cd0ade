// /slo import: takes a file or a paste, asks about what's unclear, shows what it read, and saves that as one change.
//
// "service,start,end" with the row "checkout,2026-03-12 14:02,2026-03-12 14:49" gives the preview "I found 1 new incident" and an
// Import button. Each press reads the file again, with the answers so far. `read/` reads tables of incidents, `slos/` files of SLOs,
// `documents/` postmortems, and `export/` is the way back.

import { hash } from 'node:crypto'
import { type Call, type Raw, sloCall } from '../../core/call.ts'
import type { Overwrite } from '../../core/command.ts'
import type { Context, TextFile } from '../../core/context.ts'
import { labelsIn } from '../../core/grammar/tokenize.ts'
import { type Args, type Option, optional } from '../../core/option.ts'
import { unlessBug } from '../../core/refusals.ts'
import { type Block, buttons, type Reply, text } from '../../core/reply.ts'
import { noSuchOption, subcommand } from '../../core/subcommand.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal, unlessRefused } from '../../lib/refusal.ts'
import { storedUploads } from '../../store/queries/short-lived.ts'
import {
  type Answers,
  badFile,
  FORMATS,
  ImportQuestion,
  QUESTION_TOPICS,
  UnknownLayout,
} from '../../values/table/problems.ts'
import { saveChange } from '../record/change.ts'
import type { Turn } from '../record/confirmation.ts'
import { openReader } from '../record/reader.ts'
import { buttonsOrMenu, placeKey } from '../slos/choose.ts'
import { HOLIDAYS_EXAMPLE } from '../slos/hours/holiday-list.ts'
import { note, window as windowKind } from '../slos/options.ts'
import { type ImportReply, importAnswer, importConfirmation, knownText, NOTHING } from './confirmations.ts'
import { importDocuments } from './documents/import.ts'
import { type Batch, firstFew, type Plan, SHOWN } from './plan.ts'
import { planIncidents } from './plan-incidents.ts'
import { guessColumns, pickedTexts, withPickedColumns } from './read/columns.ts'
import { meanings } from './read/states.ts'
import {
  askedWindow,
  definesSlos,
  isCalendarFile,
  isDocumentFile,
  parseTable,
  unsupportedFormat,
} from './recognise.ts'
import { planSlos } from './slos/plan.ts'
import { isSloFile } from './slos/yaml.ts'

/** Offers a guess at which columns to use. Undefined if the table's cells allow none. */
function askForColumns({ message }: UnknownLayout, file: string): ImportQuestion | undefined {
  const table = unlessRefused(() => parseTable(file, true))
  const guess = table && guessColumns(table)
  if (!guess) return undefined
  const label = `Take ${listText(pickedTexts(withPickedColumns(table, guess), guess))}`
  return new ImportQuestion('columns', message, { [guess]: label })
}

/** A runbook may well have an SLO as an example, so a document doesn't count. */
const isSloYaml = (file: TextFile): boolean => isSloFile(file.text) && !isDocumentFile(file)

/** Names the files that came with SLOs and aren't imported, such as a README. Empty if there are none. */
function skippedFilesText({ files }: Pick<Context, 'files'>): string {
  const others = files.some(isSloYaml) ? files.filter((file) => !isSloYaml(file)) : []
  const names = listText(firstFew(others.map(({ name }) => quoted(name))))
  return names && `I left out ${names}, since I only took the files with OpenSLO, Sloth or Pyrra.`
}

/** The text to import: the one file or paste without its code fence, or all files of SLOs joined, if any was sent. */
function fileText(pasted: string | undefined, { files }: Pick<Context, 'files'>): string | undefined {
  const slos = files.filter(isSloYaml)
  if (files.length > 1 && slos.length > 0) return slos.map((file) => file.text).join('\n---\n')
  const tableCount = files.length + (pasted?.includes('\n') ? 1 : 0)
  if (tableCount > 1) throw badFile('I import one table at a time. Send me each by itself.')
  return (files[0]?.text ?? pasted)?.replaceAll('\u00a0', ' ').replace(/^\uFEFF|^```(?:[a-z]+\n)?|```\s*$/g, '')
}

function refuseOtherFormats(file: string, context: Pick<Context, 'typed'>): void {
  if (isCalendarFile(file))
    throw badFile(
      `I can't read calendar files. For holidays, list their dates, as in ${context.typed(HOLIDAYS_EXAMPLE)}`,
    )
  const other = unsupportedFormat(file)
  if (other) throw badFile(`That's ${other}. ${FORMATS}`)
}

/** A file's times don't go by the zone of the thread that it was sent in. */
const openTurn = (context: Context): Promise<Turn> => openReader({ ...context, thread: {} })

/** What the asker has said about a file. */
type FileAnswers = Answers & { readonly window?: string | undefined }

const fileId = (file: string): string => hash('sha256', file, 'base64url').slice(0, 16)
const fileKey = (id: string, { context }: Turn) => ({ ...placeKey(context.asker), id })

async function loadWaitingFile(id: string, turn: Turn): Promise<string> {
  const file = await turn.store.use(storedUploads).held(fileKey(id, turn), turn.now)
  if (file !== undefined) return file
  throw new Refusal(
    'unknown-button',
    'That file has been imported, or has waited for over a day. Send it again if you need to.',
    '/slo import',
  )
}

/** Keeps the file for a day, and returns a maker of the calls that go on with it. */
async function keepWaiting(file: string, answers: FileAnswers, turn: Turn): Promise<(more: Raw) => Call> {
  const id = fileId(file)
  await turn.store.use(storedUploads).hold({ ...fileKey(id, turn), text: file, at: turn.now })
  const filled = Object.fromEntries(Object.entries(answers).filter(([, value]) => value))
  return (more) => sloCall('import', { file: id, ...filled, ...more })
}

/** Plans the import, or resolves to the question that has to be answered first. Throws a Refusal for a faulty file. */
async function planImport(file: string, answers: FileAnswers, turn: Turn): Promise<Plan | ImportQuestion> {
  refuseOtherFormats(file, turn.context)
  if (definesSlos(file)) return planSlos(file, answers.window, turn)
  if (answers.window) throw badFile("A window is only for a file of SLOs, so I haven't imported anything.")
  try {
    return await planIncidents(file, answers, turn)
  } catch (error) {
    const question = error instanceof UnknownLayout && !answers.columns ? askForColumns(error, file) : error
    if (question instanceof ImportQuestion) return question
    throw error
  }
}

async function questionReply(
  { about, message, choices, unanswered }: ImportQuestion,
  file: string,
  answers: FileAnswers,
  turn: Turn,
): Promise<ImportReply> {
  const callWith = await keepWaiting(file, answers, turn)
  const row = Object.entries(choices).map(([value, label]) =>
    turn.context.button(label, callWith({ [about]: value })),
  )
  return {
    private: true,
    blocks: [text(message), ...buttonsOrMenu(row, 'Pick one', SHOWN)],
    answer: { ...NOTHING, asks: [about] },
    ...(unanswered !== undefined && { asksFor: { call: callWith({ [about]: unanswered }), option: about } }),
  }
}

async function previewReply(plan: Plan, file: string, answers: FileAnswers, turn: Turn): Promise<ImportReply> {
  const { additions, updates, total } = plan
  const waiting = additions.count + updates.count
  const answer = { ...NOTHING, known: total - waiting, waiting }
  if (waiting === 0) return { private: true, blocks: plan.preview, answer }
  const callWith = await keepWaiting(file, answers, turn)
  const hasBoth = plan.noun === 'incident' && additions.count > 0 && updates.count > 0
  const addOnly = callWith({ ok: 'yes', updates: 'no' })
  // An update that the preview didn't show mustn't come with a later press.
  const importAll = plan.noun === 'incident' && updates.count === 0 ? addOnly : callWith({ ok: 'yes' })
  const row = buttons([
    turn.context.button('Import', importAll),
    hasBoth && turn.context.button('Only add the new ones', addOnly),
  ])
  return { private: true, blocks: [...plan.preview, ...row], answer }
}

async function saveBatches({ noun, total }: Plan, batches: readonly Batch[], turn: Turn): Promise<ImportReply> {
  const lines = batches.flatMap((batch) => batch.lines)
  if (lines.length === 0)
    return {
      private: true,
      blocks: [text(`There's no new ${noun} in that.`, knownText(total))],
      answer: { ...NOTHING, known: total },
    }
  const summary = `import ${plural(lines.length, noun)} (${firstFew(lines).join('; ')})`
  const change = await saveChange({ edits: batches.flatMap(({ edits }) => edits), summary, purpose: 'import' }, turn)
  return importConfirmation(change, turn, total - lines.length)
}

function pasteForm(window: string | undefined, context: Context): ImportReply {
  const about =
    "Send me a file or paste it: incidents as CSV, JSON or copied cells, or SLOs as OpenSLO, Sloth or Pyrra. I skip what's already here."
  const field = { name: 'text', label: 'Paste it here', long: true, optional: true } as const
  const form = context.form('Import', about, [field], sloCall('import', { window }))
  return { private: true, blocks: [{ ...form, takesFile: true } as Block], answer: NOTHING }
}

/** The window in the words that are typed beside a file. Throws a Refusal for an option there, which would get lost. */
function windowBeside(typed: string, file: string, { files }: Context): string | undefined {
  if (files.length === 0) return undefined
  const option = labelsIn(typed).find(({ sign }) => sign === '=')
  if (option) throw noSuchOption(option.name, OPTIONS, '/slo import')
  return definesSlos(file) ? askedWindow(typed) : undefined
}

/** Takes a new file. It's only saved at once if the asker has asked for the import and there's nothing to check. */
async function beginImport(
  { text: pasted, window }: Args<typeof OPTIONS>,
  context: Context,
  isAsked: boolean,
): Promise<ImportReply> {
  const file = fileText(pasted, context)
  if (file === undefined) return pasteForm(window, context)
  const turn = await openTurn(context)
  const answers = { window: window ?? windowBeside(pasted ?? '', file, context) }
  const plan = await planImport(file, answers, turn)
  if (plan instanceof ImportQuestion) return questionReply(plan, file, answers, turn)
  const leftOut = skippedFilesText(context)
  if (isAsked && plan.isCertain && !leftOut) return saveBatches(plan, [plan.additions], turn)
  return previewReply(
    { ...plan, preview: [...plan.preview, ...(leftOut ? [text(leftOut)] : [])] },
    file,
    answers,
    turn,
  )
}

const OPTIONS = {
  text: optional(note, 'The text to import. Leave it out to paste or upload it'),
  window: optional(windowKind, "For SLOs: their window, in place of the file's"),
}

const ANSWERS = Object.fromEntries(
  QUESTION_TOPICS.map((name) => [name, optional(note, 'The answer to a question about the file')]),
) as Record<keyof Answers, Option<string | undefined>>

type Decided = FileAnswers & { readonly ok: string | undefined; readonly updates: string | undefined }

/** Goes on with a file that waits, when somebody presses one of its buttons. */
async function resumeImport(
  id: string,
  { ok, updates, ...answers }: Decided,
  context: Context,
): Promise<ImportReply> {
  const turn = await openTurn(context)
  const file = await loadWaitingFile(id, turn)
  const plan = await planImport(file, answers, turn)
  if (plan instanceof ImportQuestion) return questionReply(plan, file, answers, turn)
  if (!ok) return previewReply(plan, file, answers, turn)
  const reply = await saveBatches(plan, updates === 'no' ? [plan.additions] : [plan.additions, plan.updates], turn)
  // The import still counts if this fails, and the file expires anyway.
  await turn.store.use(storedUploads).release(fileKey(id, turn)).catch(unlessBug)
  return reply
}

export const importFile = subcommand({
  about: 'Import incidents from CSV or JSON, or SLOs from OpenSLO, Sloth or Pyrra',
  changes: true,
  readsFiles: true,
  options: OPTIONS,
  plumbing: {
    as: optional(note, '"preview" if nobody has asked for the import, or "documents"'),
    file: optional(note, 'The id of the file that waits'),
    ok: optional(note, 'Whether the preview was confirmed'),
    updates: optional(note, 'Whether logged incidents may be changed'),
    ...ANSWERS,
    states: optional(meanings, 'Which states mean down'),
  },
  wording: { order: 'Import that' },
  example: '/slo import',
  job: 'Record outages',
  verbs: ['import'],
  takesText: true,
  unnamed: ['text'],
  // A pasted file may have anything in it.
  isOption: ({ from }, values): false | undefined => (values.slice(0, from).includes('\n') ? false : undefined),
  answers: [importAnswer],
  async overwrites({ file: id = '', ok, window }, context): Promise<Overwrite | undefined> {
    if (!ok) return undefined
    const turn = await openTurn(context)
    const file = await loadWaitingFile(id, turn)
    if (!definesSlos(file)) return undefined
    const { lines } = (await planSlos(file, window, turn)).updates
    return { values: lines, question: `Should I still import the file? Then ${listText(firstFew(lines))}.` }
  },
  run({ text: pasted, as, file, ...decided }, context): Promise<Reply> {
    if (file !== undefined) return resumeImport(file, decided, context)
    const hasOnlyDocuments = pasted === undefined && context.files.length > 0 && context.files.every(isDocumentFile)
    return as === 'documents' || hasOnlyDocuments
      ? importDocuments(context)
      : beginImport({ text: pasted, window: decided.window }, context, as !== 'preview')
  },
})
