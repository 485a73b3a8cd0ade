// All commands, in the order in which help lists them. The compiler checks known-names.ts against them.

import { z } from 'zod'
import { modelWords } from '../assistant/model-words.ts'
import { availability } from '../budgets/availability/command.ts'
import { budget } from '../budgets/budget/command.ts'
import { calc } from '../budgets/calculators/command.ts'
import type { CommandName } from '../core/call.ts'
import type { KnownCalls } from '../core/known-names.ts'
import { listAnswer } from '../documents/list.ts'
import { storedAnswer } from '../documents/stored.ts'
import { documentSubcommands } from '../documents/subcommands.ts'
import { nines } from '../help/command.ts'
import { LIST, revokeToken, token, tokensAnswer } from '../help/tokens.ts'
import { quiz } from '../quiz/command.ts'
import { privacy, privacyAnswer } from '../quiz/command-privacy.ts'
import { modelWordsAnswer } from '../terms/answer-types.ts'
import { concept } from '../terms/command.ts'
import { type Command, type Commands, command } from './declarations/command.ts'
import { askModel } from './features/concepts/ask-model.ts'
import { dropped } from './features/help/dropped.ts'
import { retry } from './features/help/retry.ts'
import { inReview, several, undoAll } from './features/help/several.ts'
import { sloWithReviews } from './features/slo-command/command.ts'
import { documentsAnswer, searchSubcommands } from './features/slo-command/lookup.ts'
import { withTraits } from './kept-traits.ts'

/** /nines has subcommands of other features too. `privacy` deletes all of a person's data, so it's where somebody who never plays the quiz would look. */
const home = command({
  ...nines,
  isAside: true,
  subcommands: {
    ...nines.subcommands,
    several,
    'in-review': inReview,
    retry,
    'undo-all': undoAll,
    'model-words': modelWords,
    dropped,
    ...searchSubcommands,
    ...documentSubcommands,
    privacy: { ...privacy, example: '/nines privacy off' },
    // A sentence may be misread, so it only gets the buttons.
    token: { ...token, inWords: () => LIST },
    'revoke-token': revokeToken,
  },
  answer: z.union([
    ...(nines.answer as z.ZodUnion<Command['answer'][]>).options,
    modelWordsAnswer,
    privacyAnswer,
    documentsAnswer,
    listAnswer,
    storedAnswer,
    tokensAnswer,
  ]),
})

const concepts = command({ ...concept, subcommands: { ...concept.subcommands, 'ask-model': askModel } })

type Declared = {
  concept: typeof concepts
  availability: typeof availability
  budget: typeof budget
  slo: typeof sloWithReviews
  calc: typeof calc
  quiz: typeof quiz
  nines: typeof home
}
type OptionsOf<S> = { [F in keyof S]: S[F] extends { readonly options: infer O } ? keyof O : never }
/** Each name with those above it: "slo", "slo log", "slo log name". */
type Paths<T> = T extends string ? T : { [K in keyof T & string]: K | `${K} ${Paths<T[K]>}` }[keyof T & string]
type DeclaredPath = Paths<{ [C in CommandName]: OptionsOf<Declared[C]['subcommands']> }>
type None<Names extends never> = Names
/** If this doesn't compile, the name in the error has to be added to declarations/known-names.ts, or removed from it. */
export type Unlisted = None<Exclude<DeclaredPath, Paths<KnownCalls>> | Exclude<Paths<KnownCalls>, DeclaredPath>>

export const commands: Commands = [
  concepts,
  availability,
  budget,
  sloWithReviews,
  calc,
  { ...quiz, isAside: true } as const,
  home,
].map(withTraits)
