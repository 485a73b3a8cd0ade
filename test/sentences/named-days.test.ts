// A holiday isn't the nearest such weekday, a bare hour isn't minutes, and a zone isn't dropped.

import { expect, test } from 'vitest'
import { openChat } from '../support/channel.ts'

const SAVED = '/slo set checkout 99.9 || '
const TOLD = `${SAVED}checkout was down yesterday 14:00 to 14:30 || `
const LOGGED = `${SAVED}/slo log checkout yesterday 14:00-14:30 || `
const replyTo = async (messages: string): Promise<string> => (await openChat().say(messages)).text

test.each([
  `${SAVED}/slo log checkout Cyber Monday 14:00-14:30`,
  `${SAVED}/slo log checkout 14:00-14:30 Cyber Monday`,
])('“%s” asks for the date', async (messages) => expect(await replyTo(messages)).toContain('Which date do you mean'))

test.each([
  [`${TOLD}action: Bob adds an alert by Good Friday, 26 Mar`, 'due Fri 26 Mar'],
  [`${TOLD}traffic was like Black Friday`, 'note 1: traffic was like Black Friday'],
  [
    `${SAVED}checkout was down yesterday 14:00 to 14:30, traffic was like Cyber Monday`,
    '30 minutes, yesterday 14:00',
  ],
  [`${SAVED}checkout was down today 11:00 to 11:10 because of Cyber Monday traffic`, '10 minutes, today 11:00'],
  [`${SAVED}checkout was down on black friday (28 Nov 2025) 14:00 to 14:30`, '28 Nov 2025 14:00'],
  [`${SAVED}/slo log checkout yesterday 14:00-14:30 Black Friday traffic`, 'Note: “Black Friday traffic”'],
  [`${TOLD}we were paged at 2:05`, 'yesterday 14:05 paged'],
  [`${LOGGED}show incidents for the last 48 hours`, '1 incident logged'],
  ['/quiz daily 09:00 || /quiz reveal 4pm New York time', 'The quiz goes by Europe/Berlin'],
  ['/quiz daily 09:00 || /quiz reveal 16:00 UTC', 'The quiz goes by Europe/Berlin'],
  ['/quiz daily 09:00 || /quiz reveal 4pm Berlin time', 'It closes at 16:00'],
  ['/quiz daily 09:00 || /quiz reveal 4 pm', 'It closes at 16:00'],
])('“%s” gets “%s”', async (messages, expected) => expect(await replyTo(messages)).toContain(expected))
