// Every intent and rule catches its own example, and leaves the other one alone.

import { expect, test } from 'vitest'
import { INTENTS, RULES } from '../../../src/old/english/intents.ts'
import { placeValues } from '../../../src/values/outage/place.ts'
import { ROLE_RULES } from '../../../src/values/outage/roles.ts'
import { openChat } from '../../support/channel.ts'

async function decided(messages: string) {
  const isDirect = messages.startsWith('@')
  const chat = openChat(isDirect ? { direct: true, isAlone: true } : {})
  const all = messages.slice(isDirect ? 1 : 0).split(' || ')
  for (const each of all.slice(0, -1)) await chat.say(each)
  return (await chat.explain(all.at(-1) ?? '')).split(/^Decided.*$/m)[1]
}

const named = [...INTENTS, ...RULES]

test.each(named)('$name', async ({ name, catches, leaves }) => {
  expect(await decided(catches)).toContain(`"${name}":`)
  expect(await decided(leaves)).not.toContain(`"${name}":`)
})

test.each(ROLE_RULES)('the role of $name', ({ name, catches, leaves }) => {
  expect(placeValues(catches).map(({ rule }) => rule)).toContain(name)
  expect(placeValues(leaves).map(({ rule }) => rule)).not.toContain(name)
})

test('no two have the same name', () => {
  const names = [...named, ...ROLE_RULES].map(({ name }) => name)
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([])
})

test('an explanation shows the values and the candidates, and writes nothing', async () => {
  const chat = openChat()
  await chat.say('/slo set checkout 99.9')
  const explained = await chat.explain('log checkout 40 minutes, 75% of users were fine')

  expect(explained).toContain('"75%" (percent): spared, by "the share that was fine"')
  expect(explained).toMatch(/write, "log an incident": .*share="25% of users"/)
  expect(await chat.spent('checkout')).toBe(0)
})
