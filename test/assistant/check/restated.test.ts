// A model may restate a figure that people wrote, if it quotes their words. A quote backs nothing else.

import { expect, test } from 'vitest'
import { markdownReply } from '../../../src/core/replies/markdown.ts'
import { checked } from './checked.ts'

const typed = `restarted it about half 4, and the mail went at 11
12.400 orders are stuck, that's 1.250 € in fees
slow from :24 and back at ten to two, or quarter past 3 for the app, 0937 by the log
the record has a TTL of 300, and we run 16 pods in 3 zones
it hung for 38 minutes at 10:47, with 27% failing. 5 is my guess
the last truck left 01.40, the show began at 20h, and the backlog took 19h`
const facts = '[09:31] budget 43.2 minutes, spent 22 minutes, since 16:10'
const check = (text: string) => checked(text, { facts, typed })

test.each([
  ['16:30', 'half 4'],
  ['09:24', 'from :24'],
  ['13:50', 'ten to two'],
  ['15:15', 'quarter past 3'],
  ['09:37', '0937'],
  ['01:40', '01.40'],
  ['20:00', '20h'],
  ['12,400', '12.400'],
  ['€1,250', '1.250 €'],
  ['5 minutes', 'TTL of 300'],
])('%s needs its quote “%s”, which readers never see', (figure, quote) => {
  const restated = check(`It was {${figure} from '${quote}'}. Yes, ${figure}.`)

  expect([markdownReply(restated), restated.faults]).toEqual([`It was ${figure}. Yes, ${figure}.`, []])
  expect(check(`It was ${figure}.`).unchecked).toEqual([figure])
})

test.each([
  ['16:30', 'half four'],
  ['18:30', 'half 4'],
  ['16:45', 'half 4'],
  ['11:20', 'at 11'],
  ['19:24', 'from :24'],
  ['19:00', '19h'],
  ['01:04', '01.40'],
  ['16:00', '16 pods'],
  ['16:00', '16'],
  ['09:38', '38'],
  ['09:27', '27'],
  ['14:20', 'restarted it'],
  ['124,000', '12.400'],
  ['47', '47'],
  ['38 hours', '38'],
  ['27 minutes', '27'],
  ['3 minutes', '3 zones'],
  ['5 hours', '5'],
  ['6 minutes', 'TTL of 300'],
  ['22%', '22'],
])("%s isn't backed by “%s”", (figure, quote) => {
  const { unchecked, faults } = check(`It was {${figure} from '${quote}'}.`)

  expect([unchecked, faults[0]]).toEqual([[figure], expect.stringContaining(`“${quote}”`)])
})

test.each([
  ["You have {5 minutes from 'TTL of 300'} of budget left.", '5 minutes'],
  ["It caches for {5 minutes from 'TTL of 300'}. That leaves 5 minutes of the budget.", '5 minutes'],
  ["The budget has {= {12,400 from '12.400'} / 1000 as minutes} left.", '12.4 minutes'],
  ["## Error budget\n\n- Left: {5 minutes from 'TTL of 300'}", '5 minutes'],
  ["**Error budget**\n\n{5 minutes from 'TTL of 300'} are left.", '5 minutes'],
  ["Budget:\n- Left: {5 minutes from 'TTL of 300'}", '5 minutes'],
])('a quote backs no figure of a budget: %s', (text, figure) => {
  expect(check(text).unchecked).toEqual([figure])
})

test('a sum may use a restated time, also for a budget', () => {
  const restated = check(`It took {= {16:30 from "half 4"} - 16:10 as minutes} of the budget.`)

  expect([markdownReply(restated), restated.faults]).toEqual(['It took 20 minutes of the budget.', []])
})

test.each([
  ['what about 10k rps', 'That holds at 10k.'],
  ['we went to v7.0.1', 'We upgraded to 7.0.1.'],
  ['06:00:01 job began\n06:00:40 FATAL', 'It failed after 39 seconds.'],
])('what “%s” plainly says needs no quote', (words, text) => {
  expect(checked(text, { typed: words }).faults).toEqual([])
})

test.each([
  ["{half past four from 'half 4'}", 'half past four'],
  ["{approximately 16:30 from 'half 4'}", 'approximately 16:30'],
  ["{ 16:30, From 'half 4' }", '16:30'],
  ['{16:30 from „half 4“}', '16:30'],
  ['{16:30 from half 4}', '16:30'],
  [`{16:30 from '${'half 4 '.repeat(20)}'}`, '16:30'],
])('readers see no braces of %s', (written, shown) => {
  expect(markdownReply(check(`It was ${written}.`))).toBe(`It was ${shown}.`)
})

test.each(["awk '{print $1 from $2}'", "jq '{n: 1, from : .x}'", 'run({select * from "users"})'])(
  'the command %s is not altered',
  (command) => expect(check(`\`\`\`\n${command}\n\`\`\``).blocks).toEqual([{ kind: 'code', text: command }]),
)

test("a sum with a quote in it isn't taken for its first figure", () => {
  expect(markdownReply(check("It took {= 16:10 from 'half 4' - 09:31 as minutes}."))).not.toContain('16:10')
})
