// The list of features: their commands, in the order in which help lists them.
//
// Each folder here is a feature. budgets/ declares /budget, for example, and listing it here gives it its menus, help and docs.

import { z } from 'zod'
import { askAgain, askModel } from '../assistant/assistant.ts'
import { several, undoAll } from '../assistant/commands/several.ts'
import { modelWords } from '../assistant/model-words.ts'
import { type Commands, command } from '../core/command.ts'
import { availability } from './budgets/availability/command.ts'
import { budget } from './budgets/budget/command.ts'
import { calc } from './calculators/command.ts'
import { modelWordsAnswer } from './concepts/answer-types.ts'
import { concept } from './concepts/command.ts'
import { searchResults } from './documents/search-command.ts'
import { storedAnswer } from './documents/stored.ts'
import { documentSubcommands, listAnswer } from './documents/subcommands.ts'
import { nines } from './help/command.ts'
import { revokeToken, token, tokensAnswer } from './help/tokens.ts'
import { search, searchAnswer } from './incidents/views/similar.ts'
import { privacy, privacyAnswer } from './privacy/command.ts'
import { quiz } from './quiz/command.ts'
import { setup, setupAnswer } from './setup/checklist.ts'
import { takeSteps } from './setup/take-steps.ts'
import { track } from './setup/track.ts'
import { slo } from './slo-command/command.ts'

/** /nines has subcommands of other features too. `privacy` deletes all of a person's data, so it's where somebody who never plays the quiz would look. */
const home = command({
  ...nines,
  subcommands: {
    ...nines.subcommands,
    setup,
    track,
    'take-steps': takeSteps,
    search,
    'search-results': searchResults,
    ...documentSubcommands,
    several,
    'undo-all': undoAll,
    'model-words': modelWords,
    token,
    'revoke-token': revokeToken,
    privacy: { ...privacy, example: '/nines privacy off' },
  },
  brief: { ...nines.brief, documents: 'whole', 'document-list': 'whole' },
  answer: z.union([
    nines.answer,
    setupAnswer,
    privacyAnswer,
    searchAnswer,
    listAnswer,
    storedAnswer,
    tokensAnswer,
    modelWordsAnswer,
  ]),
})

const concepts = command({
  ...concept,
  subcommands: { ...concept.subcommands, 'ask-model': askModel, 'ask-again': askAgain },
})

export const commands: Commands = [concepts, availability, budget, slo, calc, quiz, home]
