// A cause, a correction or an action reaches the outage that it names from any thread, and no other.

import { describe, expect, test } from 'vitest'
import { played } from '../../support/channel.ts'

const SLOS = '/slo set checkout 99.9 || /slo set search 99 || /slo set mail 99'
const TOLD = 'checkout was down for 18 minutes yesterday because of an expired cert'
const TWO = `${SLOS} || ^${TOLD} || ^/slo log search 2026-11-16 09:00-11:00`

describe.each([
  ['a new thread', '^'],
  ["a logged incident's thread", '^/slo log mail 7m || cause: a full queue || '],
  ["another outage's thread", '^mail was down for 7 minutes today because of a full queue || '],
])('from %s', (_, lead) => {
  test.each([
    ['the cause of #1 was a typo', '1', 'a typo'],
    ['#1 cause: a typo || yes', '1', 'a typo'],
    ['U1 was caused by a typo', 'U1', 'a typo'],
    ['the fix for U1 was a restart', 'U1', 'a restart'],
    ['the cause of the search outage was a typo || yes', '1', 'a typo'],
    ['a typo caused the checkout outage || yes', 'U1', 'a typo'],
    ['we fixed the search outage by rolling back || yes', '1', 'rolling back'],
    ['action for U1: rotate the keys', 'U1', 'rotate the keys'],
    ['add an action to U1: rotate the keys', 'U1', 'rotate the keys'],
    ['action for the checkout outage: rotate the keys', 'U1', 'rotate the keys'],
    ['for the checkout outage, Priya will rotate the keys by Friday || yes', 'U1', 'rotate the keys'],
    ['the checkout outage was actually 25 minutes || yes', 'U1', 'for 25 minutes'],
    ['U1 was actually 25 minutes || yes', 'U1', 'for 25 minutes'],
    ['the search outage was actually 90 minutes || yes', '1', '90 minutes'],
  ])('“%s” reaches %s', async (said, number, expected) => {
    const { chat } = await played(`${TWO} || ${lead}${said}`)
    for (const each of ['1', '2', 'U1', 'U2']) {
      const { text } = await chat.say(`^/slo postmortem ${each}`)
      expect(text.includes(expected), text).toBe(each === number)
    }
  })
})

test.each([
  ['the search outage was caused by a typo', /^Should I keep “a typo” as the cause for #1/],
  ['the cause of #1 was probably a typo', /^Should I keep/],
  ['the checkout outage was actually 25 minutes', /^Should I change U1\? 18 → 25/],
  ['/slo log search 5m yesterday || ^the search outage was caused by a typo', /^For which outage/],
  ['/slo log search 5m || the search outage was caused by a typo', /^Cause/],
  ["action for #1: rotate the keys || ^what's open?", /rotate the keys/],
])('“%s” gets %s', async (said, expected) => {
  expect((await played(`${TWO} || ^${said}`)).reply.text).toMatch(expected)
})

test.each([
  ['search was down 2 hours yesterday', /^Two incidents/],
  ['search was also down 2 hours yesterday', /^One incident/],
  ['search was down 18 minutes yesterday', /^One incident/],
])("after another service's outage of that day, “%s” makes %s", async (said, expected) => {
  expect((await played(`${SLOS} || ^${TOLD} || ${said} || log it || ^/slo incidents`)).reply.text).toMatch(expected)
})

test("a pull request's number isn't taken for an incident's", async () => {
  const { reply } = await played(`${TWO} || the fix for #4512 was a revert`)
  expect(reply.text).not.toContain('incident')
})

test("a review doesn't give its own budget for a service without an SLO", async () => {
  const { reply } = await played(`/slo set checkout 99.9 || ^${TOLD} || how much budget is left on billing?`)
  expect(reply.text).toContain('no SLO called “billing”')
})
