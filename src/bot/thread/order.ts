// Queues the messages of a thread. With a language model a message takes seconds, and the next one has to see what it changed.

import { createQueue } from '../../runtime/queue.ts'

/** Answers the messages of a thread one after the other. One that has saved its changes and only waits may let the next ones pass. */
export function createThreadOrder() {
  const inOrder = createQueue()
  return <T>(thread: string, answer: (letPass: () => void) => Promise<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      const turn = () => new Promise<void>((done) => answer(done).then(resolve, reject).finally(done))
      void inOrder(thread, turn)
    })
}
