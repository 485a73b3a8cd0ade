// The frozen sample of the library that the reader learns from, in `weights/training/library`.
//
// Training never reads the library's own text, so a new or reworded entry leaves all weights as they are.

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import type { Concept } from '../../src/core/services/library.ts'
import { unmarkedText } from '../../src/features/concepts/content/entry.ts'
import { CONTENT } from '../../src/lib/runtime/paths.ts'
import { linesOf, oneIn, TRAINING } from './lines.ts'

const FOLDER = join(TRAINING, 'library')

const asked = (folders: string): string[] => linesOf(join(CONTENT, 'asked', folders, '*'))

const spoken = (kind: string, folder: string, every: number): string[] =>
  asked(folder).flatMap((text, at) => (at % every === 0 ? `${kind} | ${text}` : []))

function describeFailure(entry: Concept): string[] {
  const texts = [entry.definition, ...entry.prevent, ...entry.examples, ...entry.looksLike].map(unmarkedText)
  return [entry.title, ...entry.aliases, entry.words.join(' '), ...texts, ...entry.asked.slice(0, 30)]
}

/** How each file is drawn. `failures` are those that a cause can be labelled with, by that label. */
const SAMPLES = {
  // All that people ask the library would cost right answers about budgets.
  questions: () =>
    asked('{concepts,elsewhere}')
      .filter((text) => !/\b(?:how (?:much|many|long)|left)\b.*\b(?:down|99|nines)|\b(?:budget|burn)\b/i.test(text))
      .filter((text) =>
        /\b99|nines/.test(text)
          ? text.length > 60 && !/\bmin|hour/.test(text)
          : /\d/.test(text) || crc32(text) % 10 === 0,
      ),
  speech: () => [
    ...spoken('term', 'concepts', 3),
    ...spoken('term', 'comparisons', 2),
    ...spoken('unknown', 'elsewhere', 4),
  ],
  commands: () => asked('*').filter((text) => /\d/.test(text) || oneIn(3)(text)),
  causes: (failures) =>
    [...failures].flatMap(([id, entry]) => describeFailure(entry).map((text) => `${id} | ${text}`.trimEnd())),
} satisfies Record<string, (failures: ReadonlyMap<string, Concept>) => string[]>

export const librarySample = (name: keyof typeof SAMPLES): string[] => linesOf(join(FOLDER, `${name}.txt`))

/** Draws the sample anew from today's library, which makes the weights that learn from it stale. */
export function refreshLibrarySample(failures: ReadonlyMap<string, Concept>): void {
  mkdirSync(FOLDER, { recursive: true })
  for (const [name, draw] of Object.entries(SAMPLES))
    writeFileSync(join(FOLDER, `${name}.txt`), `${draw(failures).join('\n')}\n`)
}
