// A step of the timeline can be corrected without moving the outage, and the last one stands in for a fix that nobody named.

import { describe, expect, test } from 'vitest'
import { assignOwnersAndDueDates } from '../../../../src/old/english/review/actions.ts'
import type { MessagePart } from '../../../../src/old/english/tagger/parts.ts'
import { openChat } from '../../../support/channel.ts'

const TOLD = '/slo set checkout 99.9 30d || checkout was down today from 10:00 to 10:40'

const documentAfter = async (messages: string): Promise<string> =>
  `${(await openChat().say(`${TOLD} || ${messages} || /slo postmortem`)).answer.markdown}`

describe('a correction of a step leaves the outage alone', () => {
  test.each([
    [
      'I drained the node at 10:15',
      'oh and it was Anneke who drained the node, not me, and it was 10:22',
      /10:22: .*Anneke drained the node/,
    ],
    [
      'Joaquim restarted the broker at 10:10, no change',
      'it was Anneke who restarted the broker, not Joaquim, and it was 10:18',
      /10:18: .*Anneke restarted the broker/,
    ],
    [
      'I raised the quota at 10:30',
      'small correction, the quota was raised by Anneke, not me',
      /10:30: .*Anneke raised the quota/,
    ],
    ['we purged the cache at 10:12', 'sorry, the cache purge was at 10:21', /10:21: .*we purged the cache/],
    [
      'we purged the cache at 10:12',
      'correction, it was Anneke who purged the cache',
      /we purged the cache \(corrected later: "correction, it was Anneke/,
    ],
  ])('%s: %s', async (step, said, line) => {
    const document = await documentAfter(`${step} || ${said}`)

    expect(document).toMatch(line)
    expect(document).toContain('from 10:00 to 10:40')
  })

  test('whoever is addressed does not become its doer', async () => {
    const document = await documentAfter('I drained the node at 10:15 || Anneke, sorry, I drained the node at 10:22')

    expect(document).toMatch(/10:22: .*I drained the node/)
    expect(document).not.toContain('Anneke')
  })

  test('a correction of the end that names a step still moves the end', async () => {
    const said = 'I restarted the broker at 10:35 || correction, it was only back at 10:50, the broker restart was slow'

    expect(await documentAfter(said)).toContain('from 10:00 to 10:50')
  })
})

test('a count is corrected without a "not"', async () => {
  const said = 'impact: 480 customers wrote in || sorry, 480 was the whole week. for this one it is 130'

  expect(await documentAfter(said)).toContain('130 customers wrote in')
})

test('a count that is right already stays', async () => {
  const said = "cause: a full disk on host 7 || sorry, I said host 4 in the ticket, it's really 7"

  expect(await documentAfter(said)).toContain('a full disk on host 7')
})

test("times that somebody has converted aren't converted again", async () => {
  const said = 'sorry, those times were UTC. So it was down 11:00 to 11:40 our time'

  expect(await documentAfter(said)).toContain('from 11:00 to 11:40')
})

test('a line keeps a time that is its subject', async () => {
  expect(await documentAfter('timeline: 10:55 is when we left the call')).toContain('10:55 is when we left the call')
})

describe('without a fix, a postmortem', () => {
  test.each([
    'timeline: 10:40 Anneke swapped the disk',
    'timeline: 10:25 opened a ticket || restarted the pods at 10:30, no change',
  ])('takes no step for it: %s', async (said) => {
    const document = await documentAfter(said)

    expect(document).toMatch(/Not recorded yet: .*the fix/)
    expect(document).not.toContain('before the recovery')
  })
})

test('an owner after "and" gets the next action, however near the last one is', () => {
  const text = 'Mia is going to renew it and I will then get round to the probe'
  const part = (kind: MessagePart['kind'], said: string): MessagePart => {
    const from = text.indexOf(said)
    return { kind, text: said, from, to: from + said.length, chance: 1, ranked: [], detail: '' }
  }
  const parts = [part('who', 'Mia'), part('action', 'renew it'), part('who', 'I'), part('action', 'the probe')]

  expect(assignOwnersAndDueDates(parts, text).map(({ who }) => who?.text)).toEqual(['Mia', 'I'])
})
