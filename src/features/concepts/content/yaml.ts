// Parses YAML and keeps line numbers, so that a fault can say where it is.

import { isMap, isPair, isScalar, LineCounter, parseDocument, visit } from 'yaml'
import type { ReportFault } from './faults.ts'

export interface Yaml {
  /** Null if nothing is there; undefined if it can't be used, which has been reported. */
  readonly data: unknown
  /** The line of a key, or of an item below it; that of the nearest thing above it if it is missing. */
  lineOf(path: readonly PropertyKey[]): number
}

/** Rewords a YAML parser's error for people: it drops the line, which is reported apart, and explains "Nested mappings". */
function inWords(message: string): string {
  const [first = ''] = message.split(/ at line \d+|\n/, 1)
  return first.startsWith('Nested mappings') ? 'text with a colon in it needs quotes around it' : first
}

/** The parser reports these as many errors, none of which names the cause. */
const COMMON_CAUSES = [
  [/^```/m, 'remove the ``` lines around the YAML'],
  [/^ *\t/m, 'indent with spaces, not tabs'],
  [/^ *(?:-|[\w -]+:)?\xA0/m, 'replace the non-breaking space with a normal one'],
] as const

/** Parse options for zod, which would call a missing key "Invalid input". */
export const SAY_MISSING = {
  error: ({ input }: { readonly input?: unknown }) => (input == null ? 'is missing' : undefined),
}

/** Parses YAML, and reports each error and anchor with its line. `above` is the number of the file's lines before this source. */
export function parseYaml(source: string, report: ReportFault, above = 0): Yaml {
  const counter = new LineCounter()
  const document = parseDocument(source, { lineCounter: counter, stringKeys: true })
  const lineAt = (offset: number | undefined): number =>
    offset === undefined ? 1 : counter.linePos(offset).line + above
  let isUsable = document.errors.length === 0
  const [cause] = isUsable ? [] : COMMON_CAUSES.filter(([pattern]) => pattern.test(source))
  if (cause) report(lineAt(source.search(cause[0])), cause[1])
  else for (const { pos, message } of document.errors) report(lineAt(pos[0]), inWords(message))
  visit(document, {
    Alias(_, node) {
      isUsable = false
      report(lineAt(node.range?.[0]), 'YAML anchors are not used here')
    },
  })
  return {
    data: isUsable ? document.toJS() : undefined,
    lineOf(path) {
      for (let depth = path.length; depth > 0; depth--) {
        const parent = document.getIn(path.slice(0, depth - 1), true)
        if (isMap(parent)) {
          const pair = parent.items.find((item) => isScalar(item.key) && item.key.value === path[depth - 1])
          if (isPair(pair) && isScalar(pair.key)) return lineAt(pair.key.range?.[0])
        }
        const node = document.getIn(path.slice(0, depth), true)
        if (isScalar(node) || isMap(node)) return lineAt(node.range?.[0])
      }
      return 1
    },
  }
}
