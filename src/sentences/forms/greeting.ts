// Recognises somebody who only checks that the bot is there.

import { homeCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { openMessage } from '../message.ts'
import { matchWhole } from './templates/template.ts'

/** A template for somebody who checks that the bot is there. "Hi all" is for the others. */
export const OPENING =
  '(hi|hello|hey|yo|good (morning|afternoon|evening)|ping|test|testing) [there|nines|bot] [!|?] [👋|:wave:]'

const LONGEST_OPENING = 32

/** A language model would only say hello back, without the buttons that lead a newcomer on. */
async function opensConversation(text: string, context: Context): Promise<boolean> {
  if (!context.model || context.thread.answered || text.length > LONGEST_OPENING) return false
  const { message, scene } = await openMessage(text, context)
  return matchWhole(OPENING, message, scene) !== undefined
}

export async function readGreeting(text: string, context: Context): Promise<Candidate | undefined> {
  return text === '' || (await opensConversation(text, context)) ? { call: homeCall('greeting') } : undefined
}
