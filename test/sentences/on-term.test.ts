// A conversation on a term has no sum to go on with, so only a message that wants a figure goes to a calculator.

import { expect, test } from 'vitest'
import { played } from '../support/channel.ts'

const replyTo = async (messages: string) => (await played(messages)).reply

test.each([
  ['what is toil || he also brought up burn rate', 'burn-rate'],
  ['what is an SLA || and where does the SLI come in', 'sli'],
  ['legal wants our RTO and I have no idea what that means', 'rto'],
])('a term is explained: %s', async (messages, id) => {
  expect((await replyTo(messages)).answer).toMatchObject({ type: 'concept', id })
})

test.each([
  ['what is durability? || so after an outage the files are still there?', false],
  ['what is tail latency? || is it a big deal if it is just 1 in 1000?', false],
  ['what is an error budget? || did we break the SLO?', true],
  ['what is an error budget? || we were down 40 minutes', true],
  ['what is an error budget? || how much is left?', true],
])('the SLO is only asked for if a figure is wanted: %s', async (messages, isAsked) => {
  expect((await replyTo(messages)).text.includes("What's your SLO?")).toBe(isAsked)
})
