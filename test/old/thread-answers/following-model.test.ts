// With a language model too, a retro continues its review, and an incident's channel counts in that of its SLO.

import { afterAll, expect, test } from 'vitest'
import type { Asker } from '../../../src/core/asker.ts'
import { calls, openModelBot, serveModel, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { remembering } from '../../support/world.ts'
import { ELSEWHERE, OUTAGE, openThread, said } from './thread.ts'

const model = await serveModel()
afterAll(model.close)

const PHASES = '14:05-14:41 33%'

async function open() {
  const parts = { ...remembering(), overhears: true, readsChannels: true }
  const chat = await openThread(
    OUTAGE,
    (await openModelBot({ ...model.env, NINES_MODEL_CONTEXT: '32000' }, {}, parts)).bot,
  )
  function count(phases: string, where: Partial<Asker> = {}) {
    model.reads(finds({ outages: [phases] }))
    model.says(calls('slo ask'), wrote('That much.'))
    return chat.say('what did this cost?', where)
  }
  async function keep({ labels, tokenOf }: Awaited<ReturnType<typeof count>>, where: Partial<Asker> = {}) {
    model.reads()
    await chat.press(tokenOf(labels[0] ?? ''), where)
  }
  const verdict = async () => (await chat.send({ command: '/slo deploy' }, ELSEWHERE)).text
  return { ...chat, count, keep, verdict }
}

test("a retro's answer is written from the live thread's review", async () => {
  const chat = await open()
  await chat.keep(await chat.count(PHASES))
  const retro = {
    conversation: { id: 'retro' },
    recent: async () => ({ messages: said('16:00 Ana retro time, add your thoughts') }),
  }
  model.reads(finds({ about: 'o1' }))
  model.says(calls('slo ask'), wrote('A timeout broke charges.'))
  const { text, row } = await chat.say('what happened?', retro)

  expect(model.requests.at(-1)?.join('\n')).toMatch(/14:05.*14:41/s)
  expect([text, row]).toEqual([
    expect.stringContaining('I take this thread to be about'),
    expect.arrayContaining(['Different incident']),
  ])
})

test('a relapse that the model has counted stops a yes in other threads, and Update ends that doubt', async () => {
  const chat = await open()
  await chat.keep(await chat.count(PHASES))
  chat.thread.messages.push(...said('15:55 Raj everything was down again from 15:05 to 15:52'))
  const relapse = await chat.count(`${PHASES}; 15:05-15:52 100%`)
  expect(await chat.verdict()).toMatch(/^That depends.*by 16 minutes.*83 minutes in 2 phases/s)

  await chat.keep(relapse)
  expect(await chat.verdict()).toMatch(/^No, hold releases(?!.*unconfirmed outage)/s)
})

test("an incident's channel says that Log shares its lines, and counts without a press", async () => {
  const chat = await open()
  await chat.send({ command: '/slo set checkout 99.9 30d shared=open' }, ELSEWHERE)
  const describe = async () => ({ name: 'inc-7', isPrivate: false })
  const inc = {
    place: 'C7',
    channelReader: { isTopLevel: true, describe, read: async () => ({ messages: said(OUTAGE) }) },
  }
  const answer = await chat.count(PHASES, inc)

  expect(answer.labels[0]).toContain('and share with')
  expect(await chat.verdict()).toMatch(/31 of 43 minutes left.*Unconfirmed: 36 minutes/s)
})

test("the receipt of Log names what an incident's channel has had counted", async () => {
  const chat = await open()
  await chat.send({ command: '/slo set checkout 99.9 30d shared=open' }, ELSEWHERE)
  const describe = async () => ({ name: 'inc-7', isPrivate: false })
  const read = async () => ({ messages: said('09:25 Ana checkout was down for everybody from 09:00 to 09:20') })
  const inc = { place: 'C7', channelReader: { isTopLevel: true, describe, read } }
  await chat.count('09:00-09:20 100%', inc)
  const { labels, tokenOf } = await chat.count(PHASES)
  model.reads()

  expect((await chat.press(tokenOf(labels[0] ?? ''))).text).toMatch(
    /counts an unconfirmed outage from another channel.*20 min/s,
  )
})
