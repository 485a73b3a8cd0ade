// The quiz for the commands and the ticker: its store, questions and scheduler, opened on first use since a lookup needs none of them.
//
// The questions and the scheduler are only loaded then.

import type { Services } from '../../core/context.ts'
import type { Bank } from '../../core/services/quiz.ts'
import type { Store } from '../../store/store.ts'
import { type OpenQuiz, type PostingServices, type QuizData, withQuizQueries } from './store.ts'

interface QuizOptions extends Omit<PostingServices, keyof QuizData> {
  readonly store: () => Promise<Store>
  readonly library: () => Services['library']
  readonly content: readonly string[]
  readonly caches?: readonly string[] | undefined
}

/** Opens the quiz at the first call. If that fails, the next call tries again. */
export function openQuizLazily(options: QuizOptions) {
  let bank: Bank | undefined
  let opening: Promise<OpenQuiz> | undefined

  const readBank = async (library: Services['library']): Promise<Bank> =>
    (await import('./read-questions.ts')).openQuizFiles(options.content, library, options.caches)

  async function open(): Promise<OpenQuiz> {
    const [{ createScheduler }, store] = await Promise.all([
      import('./posting/scheduler.ts'),
      options.store().then(withQuizQueries),
    ])
    bank = await readBank(options.library())
    return { store, bank, scheduler: createScheduler({ ...options, store, bank }) }
  }

  const openOnce = (): Promise<OpenQuiz> => {
    opening ??= open().catch((error: unknown) => {
      opening = undefined
      throw error
    })
    return opening
  }

  return Object.assign(openOnce, {
    /** Reads the questions again for a reloaded library. Throws a ContentError with every fault, and then nothing has changed. */
    async reload(library: Services['library']): Promise<void> {
      const fresh = await readBank(library)
      // In place, because the scheduler holds it.
      if (bank) Object.assign(bank, fresh)
    },
  })
}
