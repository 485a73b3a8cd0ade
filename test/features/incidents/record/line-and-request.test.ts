// A request for a document that follows a labelled line is answered, and isn't kept as a part of that line.

import { expect, test } from 'vitest'
import { openDecidingTeam } from '../../record/decisions/team.ts'

async function sayInReview(words: string) {
  const thread = (await openDecidingTeam({})).thread()
  await thread.say('checkout was down from 14:00 to 15:00 for everybody')
  return { reply: await thread.say(words), postmortem: (await thread.say('/slo postmortem')).text }
}

test.each([
  'lesson: we forgot the details. Write the postmortem sooner',
  'lesson: support knew nothing. Tell the customers',
  'lesson: nobody knew what had been tried. Write a timeline',
  'lesson: 1. page sooner 2. write the summary',
  'action: collect the graphs. Write the postmortem',
])('“%s” stays whole', { tags: 'guessing' }, async (line) => {
  expect((await sayInReview(line)).postmortem).toContain(line.split('. ').at(-1))
})
