// Opens what every bot works with: the store, the quiz, Prometheus and the documents, and the jobs that run by the clock.

import { randomUUID } from 'node:crypto'
import type { Documents, Services } from '../core/context.ts'
import type { Poster } from '../core/platform/adapter.ts'
import type { RunnerOptions } from '../core/run/runner.ts'
import { chainJobs, type Job } from '../core/schedule/jobs.ts'
import type { Folder } from '../core/services/documents.ts'
import type { Library } from '../core/services/library.ts'
import { createStoredIndexes } from '../features/documents/search-index.ts'
import type { PrometheusConfig } from '../features/prometheus/config.ts'
import { openPrometheus } from '../features/prometheus/prometheus.ts'
import { openQuizLazily } from '../features/quiz/quiz.ts'
import type { OpenQuiz } from '../features/quiz/store.ts'
import type { LogProblem } from '../lib/log.ts'
import type { StoreConfig } from '../store/config.ts'
import { type LazyStore, openStoreLazily } from '../store/lazy-store.ts'
import { listPostingJobs } from './jobs.ts'

export interface Parts extends Pick<Services, 'prometheus'>, Pick<RunnerOptions, 'tell'> {
  readonly store: LazyStore
  readonly documents: Documents
  quiz(): Promise<OpenQuiz>
  /** Does all that is due: questions are posted and revealed, and what was kept long enough goes. */
  readonly tick: Job
  /** The parts of a tick. The service runs each on its own, so that the quiz never waits for a weekly post's Prometheus. */
  readonly jobs: readonly Job[]
  /** Reads the questions again, for a library that was read again; what was asked and what is on its way goes on. */
  reloadQuestions(library: Library): Promise<void>
  close(): Promise<void>
}

export interface PartsOptions {
  /** The library as it is now. */
  readonly library: () => Library
  /** Folders with question files. */
  readonly content: readonly string[]
  readonly caches?: readonly string[]
  readonly prometheus?: PrometheusConfig | undefined
  readonly folder?: Folder | undefined
  /** Where questions are posted; nowhere where there is none. */
  readonly poster?: Poster
  /** Of this process alone. */
  readonly replica?: string
  readonly log?: LogProblem
}

export const NOWHERE: Poster = {
  post: async () => ({ outcome: 'refused', reason: 'nothing can be posted here' }),
  edit: async () => ({ outcome: 'refused', reason: 'nothing can be posted here' }),
}

/** The store and the quiz are opened on first use, since a lookup needs neither. */
export function openParts(config: StoreConfig, options: PartsOptions): Parts {
  const { poster = NOWHERE, replica = 'only', log = () => {} } = options
  const store = openStoreLazily(config, (error) => log('warn', 'a connection to the database broke', error))
  const quiz = openQuizLazily({ ...options, store, poster, replica, log })
  const connection = options.prometheus && openPrometheus(options.prometheus)
  const prometheus = connection?.forWorkspace

  const jobs = listPostingJobs({ store, quiz, poster, log, prometheus })
  return {
    store,
    quiz,
    prometheus,
    documents: { folder: options.folder, indexOfRows: createStoredIndexes() },
    jobs,
    tell(workspace, place, reply) {
      const logLoss = (error?: unknown): void => log('warn', "a channel wasn't told of a change", error)
      poster
        .post(workspace, place, reply, randomUUID())
        .then(({ outcome }) => outcome === 'posted' || logLoss(), logLoss)
    },
    tick: chainJobs(jobs),
    reloadQuestions: quiz.reload,
    close() {
      connection?.close()
      options.folder?.close()
      return store.close()
    },
  }
}
