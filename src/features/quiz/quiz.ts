// The quiz for the commands and the ticker: its store, questions and scheduler, opened on first use since a lookup needs none of them.
//
// This file itself imports only types and loads everything else when the quiz is opened.

import type { Services } from '../../declarations/context.ts'
import type { Bank, Quiz, QuizData } from '../../declarations/domain/quiz.ts'
import type { Store } from '../../store/store.ts'
import type { PostingServices } from './bank.ts'

interface QuizOptions extends Omit<PostingServices, keyof QuizData> {
  readonly store: () => Promise<Store>
  /** The current library. */
  readonly library: () => Services['library']
  /** Folders with question files. */
  readonly content: readonly string[]
  readonly caches?: readonly string[] | undefined
}

/** Opens the quiz at the first call. If that fails, the next call tries again. */
export function openQuizLazily(given: QuizOptions) {
  let bank: Bank | undefined
  let opening: Promise<Quiz> | undefined

  const readBank = async (library: Services['library']): Promise<Bank> =>
    (await import('./read-questions.ts')).openQuizFiles(given.content, library, given.caches)

  async function open(): Promise<Quiz> {
    const [{ createScheduler }, store] = await Promise.all([import('./scheduler.ts'), given.store()])
    bank = await readBank(given.library())
    return { store, bank, scheduler: createScheduler({ ...given, store, bank }) }
  }

  const get = (): Promise<Quiz> => {
    opening ??= open().catch((error: unknown) => {
      opening = undefined
      throw error
    })
    return opening
  }

  return Object.assign(get, {
    /**
     * Reads the questions again for a reloaded library; posts and answers stay. Throws a ContentError with every fault, and then nothing
     * has changed.
     */
    async reload(library: Services['library']): Promise<void> {
      const fresh = await readBank(library)
      // In place, because the scheduler holds it.
      if (bank) Object.assign(bank, fresh)
    },
  })
}
