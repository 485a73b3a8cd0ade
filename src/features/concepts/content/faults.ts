// What is wrong with content files, and where. Faults are collected, so that one run names them all.

import type { Fault } from '../../../core/services/library.ts'

export type ReportFault = (line: number, problem: string) => void

export const describeFault = (fault: Fault): string => `${fault.file}:${fault.line}: ${fault.problem}`

const byPlace = (a: Fault, b: Fault): number => a.file.localeCompare(b.file) || a.line - b.line

/** How many faults are listed. The rest are counted. */
const MOST_NAMED = 20

/** A line for each fault, by file and line, and how many more there are. */
export function describeFaults(faults: readonly Fault[]): string[] {
  const lines = faults.toSorted(byPlace).map(describeFault)
  const more = lines.length - MOST_NAMED
  return more > 0 ? [...lines.slice(0, MOST_NAMED), `and ${more} more`] : lines
}

/** Content can't be used: ours at any time, and what a team has changed while the bot runs. Carries every fault. */
export class ContentError extends Error {
  override readonly name = 'ContentError'
  readonly faults: readonly Fault[]

  constructor(faults: readonly Fault[]) {
    const count = faults.length === 1 ? '1 fault' : `${faults.length} faults`
    super(`${count} in the content:\n${describeFaults(faults).join('\n')}`)
    this.faults = faults.toSorted(byPlace)
  }
}
