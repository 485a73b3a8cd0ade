// Takes the text of a file or a paste, and turns away or asks about one that has no known layout.

import type { Context, TextFile } from '../../../core/context.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, unlessRefused } from '../../../lib/refusal.ts'
import { badFile, FORMATS, ImportQuestion, type UnknownLayout } from '../../../values/table/problems.ts'
import { HOLIDAYS_EXAMPLE } from '../../slos/hours/holiday-list.ts'
import { isDocumentFile } from '../documents/document-file.ts'
import { firstFew } from './first-few.ts'
import { isCalendarFile, parseTable, unsupportedFormat } from './recognise.ts'
import { isSloFile } from './slo-files.ts'
import { guessColumns, pickedTexts, withPickedColumns } from './unknown-layout.ts'

/** Asks which columns to use, with a guess if the table's cells allow one. Undefined if there's nothing to offer. */
export function askForColumns(
  { message }: UnknownLayout,
  file: string,
  { model }: Pick<Context, 'model'>,
): ImportQuestion | undefined {
  const table = unlessRefused(() => parseTable(file, true))
  if (!table?.rows[0]) return undefined
  const guess = guessColumns(table)
  const choices = guess ? { [guess]: `Take ${listText(pickedTexts(withPickedColumns(table, guess), guess))}` } : {}
  return guess || model ? new ImportQuestion('columns', message, choices) : undefined
}

/** A runbook may well have an SLO as an example. */
export const isSloYaml = (file: TextFile): boolean => isSloFile(file.text) && !isDocumentFile(file)

/** A folder of SLOs has other files too, such as a kustomization or a README. Empty if none is left out. */
export function leftOutText({ files }: Pick<Context, 'files'>): string {
  const others = files.some(isSloYaml) ? files.filter((file) => !isSloYaml(file)) : []
  const names = listText(firstFew(others.map(({ name }) => quoted(name))))
  return names && `I left out ${names}, since I only took the files with OpenSLO, Sloth or Pyrra.`
}

export function fileText(pasted: string | undefined, { files }: Pick<Context, 'files'>): string | undefined {
  const slos = files.filter(isSloYaml)
  if (files.length > 1 && slos.length > 0) return slos.map((file) => file.text).join('\n---\n')
  if (files.length + Number(pasted?.includes('\n') ?? 0) > 1)
    throw badFile('I import one table at a time. Send me each by itself.')
  return (files[0]?.text ?? pasted)?.replaceAll('\u00a0', ' ').replace(/^\uFEFF|^```(?:[a-z]+\n)?|```\s*$/g, '')
}

export function refuseOtherFormats(file: string, context: Pick<Context, 'typed'>): void {
  if (isCalendarFile(file))
    throw badFile(
      `I can't read calendar files. For holidays, list their dates, as in ${context.typed(HOLIDAYS_EXAMPLE)}`,
    )
  const other = unsupportedFormat(file)
  if (other) throw badFile(`That's ${other}. ${FORMATS}`)
}
