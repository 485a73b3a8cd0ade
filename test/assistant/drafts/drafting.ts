// A review to draft from and ask about, in a channel whose language model says what a test tells it to.

import type { Asker } from '../../../src/core/asker.ts'
import { mention } from '../../../src/lib/format/mentions.ts'
import { openChat } from '../../support/channel.ts'
import { openModelBot, serveModel } from '../../support/model-server.ts'

const NAMES = new Map([
  ['U1', 'Ada'],
  ['U2', 'Marcus'],
])

const LINES = [
  'timeline: 14:10 got paged, 503s on all 9 web boxes',
  'timeline: 14:31 rolled back the deploy, ~10 min to go out',
  'cause: ugh the trim regex chokes on a post with 20k spaces',
  'impact: nobody could pay, see https://status.example.com/42',
  'fix: swapped it for a substring fn',
  'lesson: the LB health check shouldnt hit the homepage',
  `action: audit the other regexes (${mention('U2')}, 27 Nov)`,
  'action: write an outage checklist',
]

export async function serveDrafts() {
  const model = await serveModel()
  const writing = await openModelBot(model.env)
  /** checkout was down from 14:02 to 14:36 today. */
  async function withFullReview(usual: Partial<Asker> = {}, bot = writing.bot) {
    const chat = openChat({ names: async () => NAMES, ...usual }, bot)
    await chat.say('/slo set checkout 99.9 30d || /slo log checkout 14:02-14:36')
    for (const line of LINES) await chat.say(`/slo note ${line}`)
    return chat
  }
  return { model, withFullReview }
}
