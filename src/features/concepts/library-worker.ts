// Reads, checks and indexes content in a thread of its own.

import { parentPort, workerData } from 'node:worker_threads'
import type { Fault } from '../../core/services/library.ts'
import { ContentError } from './content/faults.ts'
import type { ContentFile } from './content/files.ts'
import { loadContent } from './content/load.ts'
import { makeSnapshot, type Snapshot } from './library.ts'

/** What the thread says when it is done. Anything but a fault of the content ends it as an error does. */
export type Built = { readonly snapshot: Snapshot } | { readonly faults: readonly Fault[] }

const say = (built: Built): void => parentPort?.postMessage(built)

// Not while this module is evaluated: V8 aborts the whole process if a thread is stopped in a module that waited for a top-level await
// (nodejs/node#53238), and this thread is stopped as soon as it has answered, or when the program exits.
setImmediate(() => {
  try {
    say({ snapshot: makeSnapshot(loadContent(workerData as readonly ContentFile[])) })
  } catch (error) {
    if (!(error instanceof ContentError)) throw error
    say({ faults: error.faults })
  }
})
