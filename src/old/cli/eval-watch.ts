// Opens the old bot for `eval watch`.

import { evaluateWatching as evaluate, type WatchingBot } from '../../cli/eval-watch.ts'
import { loadListed } from '../features/review/reading.ts'
import { listIncidents } from '../features/slo/incidents/list.ts'
import { onePerReview } from '../features/slo/incidents/record.ts'
import { open } from './open.ts'

async function openWatching(...given: Parameters<typeof open>): Promise<WatchingBot> {
  const { bot, parts, watcher } = await open(...given)
  const loadFound: WatchingBot['loadFound'] = (asker) =>
    bot.runUnasked(asker, async (context) => {
      const outages = await listIncidents({ statuses: ['unconfirmed'] }, context)
      const reviews = await Promise.all(onePerReview(outages).map(({ origin }) => loadListed(origin, context)))
      const lines = reviews.flatMap((review) => review.lines).map((line) => ({ ...line, isDone: Boolean(line.done) }))
      return { outages: outages.length, lines }
    })
  return { bot, parts, tick: watcher.tick, loadFound }
}

export const evaluateWatching = evaluate.bind(undefined, openWatching)
