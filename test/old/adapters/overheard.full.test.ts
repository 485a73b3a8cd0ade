// Nines answers from what people wrote to each other in a thread of Slack or Discord, through the real SDKs.

import { describe, expect, test } from 'vitest'
import { TALK } from '../../../src/cli/demo-team.ts'
import type { Seen } from '../../adapters/contract.ts'
import { PLATFORMS, type Team } from './team.ts'

const YESTERDAY = Temporal.Now.zonedDateTimeISO('UTC').subtract({ days: 1 })
const QUESTION = 'what did that cost us?'
const [, , { text: START }, , , , { text: END }] = TALK
const SECRET = 'hunter2hunter2'

const textOf = (seen: readonly Seen[]): string => seen.map(({ text }) => text).join('\n')
const labelsOf = (seen: Seen | undefined): string[] => seen?.buttons.map(({ label }) => label) ?? []

/** Every object in some JSON, at any depth. */
const objectsIn = (json: unknown): Record<string, unknown>[] =>
  typeof json === 'object' && json !== null
    ? [...(Array.isArray(json) ? [] : [{ ...json }]), ...Object.values(json).flatMap(objectsIn)]
    : []

/** A form's fields, as Slack or Discord gets them. */
function fieldsOf(seen: Seen | undefined): Record<string, unknown>[] {
  const { view, form } = (seen?.handle ?? {}) as { view?: unknown; form?: unknown }
  return objectsIn(view ?? form).filter(({ element, component }) => element ?? component)
}

describe.each(PLATFORMS)('on %s', (platform, open) => {
  async function afterOutage(readsThreads = true, hasSlo = true): Promise<Team> {
    const team = await open(readsThreads)
    await team.command('/nines zone UTC')
    if (hasSlo) await team.command('/slo set name:payments target:99.9')
    await team.talk(
      TALK.map(({ time, text }) => ['colleague', text, { at: YESTERDAY.withPlainTime(time).epochMilliseconds }]),
    )
    return team
  }

  test('the cost comes with its quotes, and its first button logs it by a form', async () => {
    await using team = await afterOutage()
    const [answer, ...more] = await team.say(QUESTION)

    expect([answer?.to, more]).toEqual(['place', []])
    expect(answer?.text).toMatch(/^Was it down from .*\? Then .*28% of the budget/)
    expect(answer?.text).toContain(`@${team.colleague.name}, 14:11: “${START}”`)
    expect(answer?.text).toContain(`@${team.colleague.name}, 14:41: “${END}”`)
    expect(labelsOf(answer)[0]).toBe('Log…')

    const logged = await team.fill((await team.press(answer, 'Log…'))[0])
    expect(textOf(logged)).toMatch(/Logged #1.*36 minutes.*33\.3%/)
    expect(logged.flatMap(labelsOf)).toContain('Undo')
    expect(textOf(await team.say(QUESTION))).toMatch(/^It took 28% of the budget/)
  })

  test('with no SLO saved, the form asks for one and still has five fields', async () => {
    await using team = await afterOutage(true, false)
    const [answer] = await team.say('how long was it down?')
    const [form] = await team.press(answer, 'Log…')
    expect(fieldsOf(form)).toHaveLength(5)

    await team.fill(form, { target: '99.9' })
    expect(textOf(await team.say(QUESTION))).toMatch(/^It took 28% of the budget/)
  })

  test('another button of that answer reads the thread too', async () => {
    await using team = await afterOutage()
    const [answer] = await team.say(QUESTION)

    expect(textOf(await team.press(answer, 'Show the working'))).toMatch(/28% of the budget.*left = 43m12s − 12m/s)
  })

  test.each([
    ['as it opens', {}, /^It took 28% of the budget.*14:05 to 14:41 at 33\.3%/s],
    ['with a share from its menu', { share: '100%' }, /^It took 83% of the budget.*14:05 to 14:41/s],
    ['with typed values', { other: 'started 14:01, 50%' }, /^It took 46% of the budget.*14:01 to 14:41 at 50%/s],
  ])('Log… is one form, which logs the outage %s', async (_, changes, cost) => {
    await using team = await afterOutage()
    const [answer] = await team.say(QUESTION)
    const [form, ...more] = await team.press(answer, 'Log…')

    expect([form?.how, more]).toEqual(['form', []])
    const fields = fieldsOf(form).map((field) => JSON.stringify(field))
    expect(fields).toEqual([START, END, START, 'Other times'].map((words) => expect.stringContaining(words)))

    const logged = await team.fill(form, changes)
    expect(textOf(logged.filter(({ to }) => to === 'place'))).toContain('Logged #1')
    expect(textOf(await team.say(QUESTION))).toMatch(cost)
  })

  test('a quote mentions nobody, formats nothing and hides its secret, in a form and once it is kept too', async () => {
    await using team = await afterOutage()
    const { id } = team.colleague
    const marks = platform === 'Slack' ? `<!everyone> <@${id}> *ok*` : `@everyone <@${id}> ||ok||`
    team.rewrite(END, `password=${SECRET} ${marks} [a](b) ${END}`)
    const before = team.payloads().length
    const [answer] = await team.say(QUESTION)
    const [form] = await team.press(answer, 'Log…')
    const kept = await team.fill(form)
    await team.press(
      kept.find((each) => labelsOf(each).includes('Show lines')),
      'Show lines',
    )
    await team.say('write the postmortem')
    const sent = team.payloads().slice(before)

    expect(answer?.text).toMatch(new RegExp(`“password=.*everyone @${team.colleague.name} .*\\[a\\]\\(b\\) ${END}”`))
    expect(JSON.stringify(fieldsOf(form))).toContain(`“password=<masked-secret> @everyone @${team.colleague.name}`)
    expect(JSON.stringify([sent, await team.file()])).not.toContain(SECRET)
    expect(JSON.stringify(sent)).not.toMatch(/<[@!]|[\ue000-\uf8ff]/)
    const objects = objectsIn(sent)
    if (platform === 'Slack') {
      const live = objects.filter(({ type }) => ['mrkdwn', 'user', 'broadcast'].includes(String(type)))
      expect(JSON.stringify(live)).not.toMatch(/password|"user"|"broadcast"/)
    } else {
      const messages = objects.filter(({ components, flags }) => components && flags !== undefined)
      expect(messages.length).toBeGreaterThan(2)
      for (const { allowed_mentions } of messages) expect(allowed_mentions).toMatchObject({ parse: [] })
      expect(objects.map(({ content }) => content).join('\n')).not.toMatch(/(?<!\\)(?:@everyone|\|ok|\[a\]\(b\))/)
    }
  })

  test('an edited or deleted message changes the next answer', async () => {
    await using team = await afterOutage()
    expect(textOf(await team.say(QUESTION))).toContain('28% of the budget')

    const edited = START.replace('a third', 'half')
    team.rewrite(START, edited)
    expect(textOf(await team.say(QUESTION))).toMatch(/42% of the budget.*about half of charges/s)

    team.rewrite(edited)
    const answer = textOf(await team.say(QUESTION))
    expect(answer).toContain('Was it down from')
    expect(answer).not.toMatch(/14:05|graphs say|50%|33\.3%/)
  })

  test('a pinned message is in the timeline', async () => {
    await using team = await afterOutage()
    const more = platform === 'Slack' ? { pinned_to: ['C1'] } : { pinned: true }
    const at = YESTERDAY.withPlainTime('14:45').epochMilliseconds
    await team.talk([['colleague', 'pizza is in the kitchen', { at, more }]])
    await team.say('write the postmortem')

    expect(await team.file()).toMatch(/## Timeline.*14:45: .*pizza is in the kitchen/s)
  })

  test.each([
    ['refuses', "I'm not allowed to read this thread", 'not allowed'],
    ['limits the rate', "I couldn't read this thread in time", 'rate limit'],
    ['is slow', "I couldn't read this thread in time", 'slow'],
  ] as const)('if the platform %s, the answers say what they lack', async (_, why, how) => {
    await using team = await afterOutage()
    async function ask(question: string): Promise<Seen[]> {
      const release = how === 'slow' ? team.stallReading() : void team.failReading(how)
      return team.say(question).finally(release)
    }
    const [cost] = await ask(QUESTION)

    expect(cost?.text).toContain(`${why}, so I don't know what happened here. When was it down?`)
    expect(labelsOf(cost)).toContain('Fill in the times')
    expect(textOf(await ask('can we deploy?'))).toMatch(
      new RegExp(`^That depends on messages that I couldn't read.*${why}`, 's'),
    )
    expect(textOf(await team.say(QUESTION))).toContain('28% of the budget')
  })

  test('without NINES_READ_THREADS it reads nothing, and says so in a thread that it was called into late', async () => {
    await using team = await afterOutage(false)
    const [first, second] = [await team.say('can we deploy?'), await team.say('can we deploy?')]
    const [cost] = await team.say(QUESTION)

    expect(textOf(first)).toMatch(/^By the logged incidents, yes.*I only see the messages that mention me/s)
    expect(textOf(second)).toMatch(/^By the logged incidents, yes/)
    expect(textOf(second)).not.toContain('I only see')
    expect(cost?.text).toMatch(/^I only see the messages that mention me, so I don't know what happened here/)
    expect(labelsOf(cost)).toContain('Fill in the times')
    expect(team.reads()).toBe(0)
  })
})
