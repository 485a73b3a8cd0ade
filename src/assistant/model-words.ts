// Shows the language model's own words, always with their mark.
//
// Asking again would give other words, so a Share button carries the words themselves.

import { z } from 'zod'
import { reachBeyond } from '../core/access/rules.ts'
import { seesPublished } from '../core/access/viewer.ts'
import { badButton } from '../core/buttons.ts'
import { type Call, homeCall, parseJsonAs, printJson } from '../core/call.ts'
import { needed } from '../core/option.ts'
import { type Block, bold, caveat, note, type Reply, text, withParts } from '../core/reply.ts'
import { subcommand } from '../core/subcommand.ts'
import type { modelWordsAnswer } from '../features/concepts/answer-types.ts'
import { SERIES_MARK } from '../features/prometheus/series.ts'
import { listText } from '../lib/format/text.ts'
import { quoted, Refusal } from '../lib/refusal.ts'
import type { ValueKind } from '../values/kind.ts'
import type { CheckedText } from './check/check.ts'
import { areReadable } from './documents/citations.ts'

export const MARKS = {
  draft: 'A language model wrote this, so somebody has to read it before it goes out.',
  answer: 'A language model wrote this answer.',
}

export const MODEL_FAILED = "I couldn't get an answer from the language model."

const schema = z.object({
  kind: z.enum(['draft', 'answer']),
  title: z.string(),
  /** Markdown that has passed the checks. */
  text: z.string(),
  /** What Nines has to add, such as what was left out. */
  remarks: z.string().optional(),
  /** The versions of the documents that it rests on. */
  cites: z.array(z.string()).optional(),
  /** It may hold label values from Prometheus. */
  hasSeries: z.boolean().optional(),
  /** The text is a file of this name. */
  file: z
    .string()
    .regex(/^[\w-]+\.md$/)
    .optional(),
})
export type ModelWords = z.infer<typeof schema>

export const writingIsOff = (): Refusal => new Refusal('not-now', "I can't show a language model's words here.")

/** Such as "I couldn't check “$900”.". Empty if every figure is backed. */
export const uncheckedText = ({ unchecked }: Pick<CheckedText, 'unchecked'>): string =>
  unchecked.length > 0 ? `I couldn't check ${listText(unchecked.map((figure) => quoted(figure)))}.` : ''

/** The parser is only loaded where there's a model. */
async function parseAgain(markdown: string): Promise<Block[]> {
  const { blocksOfModel, CHECKED } = await import('./markdown.ts')
  return blocksOfModel(markdown, CHECKED)
}

/** The words under their title, if they have one, with Nines' remarks as a caveat and the mark as small print. */
export async function marked(written: ModelWords): Promise<Pick<Reply, 'blocks' | 'parts'>> {
  const { kind, title, text: words, remarks, file, hasSeries } = written
  const body = file ? [{ kind: 'file', name: file, text: words } as const] : await parseAgain(words)
  return withParts<Pick<Reply, 'blocks' | 'parts'>>(
    { blocks: title ? [text(bold(title)), ...body] : body },
    caveat(remarks),
    note(MARKS[kind]),
    // A draft is read back from the platform as text, and an answer never is.
    note(hasSeries && kind === 'draft' && `It may go ${SERIES_MARK}.`),
  )
}

/** The call for a button that shows the same words again. */
export const repeatCall = (words: ModelWords): Call => homeCall('model-words', { words: printJson(words) })

const wordsKind: ValueKind<ModelWords> = {
  name: 'words',
  expects: 'what a language model wrote',
  example: '/nines help',
  read(json) {
    const read = parseJsonAs(schema, json)
    if (!read) throw badButton()
    return read
  },
}

export const modelWords = subcommand({
  about: 'Shows what the language model wrote, with its mark',
  hidden: 'plumbing',
  options: { words: needed(wordsKind, 'The words') },
  async run({ words }, context): Promise<Reply<z.infer<typeof modelWordsAnswer>>> {
    if (!context.model?.mayWrite) throw writingIsOff()
    if (words.hasSeries && !((await seesPublished(context.asker)) && reachBeyond(context.asker)))
      throw new Refusal(
        'not-yours',
        "That comes from Prometheus, so I don't show it to guests or where another company reads.",
      )
    if (!(await areReadable(words.cites ?? [], context)))
      throw new Refusal(
        'changed-since',
        "That rests on a document that has changed, or can't be read here. Ask again.",
      )
    return {
      ...(await marked(words)),
      answer: { type: 'model-words', text: words.text },
      // By now the words have people's names in them, and figures that nobody has checked.
      remembered: "(Shared a language model's text, which isn't kept.)",
    }
  },
})
