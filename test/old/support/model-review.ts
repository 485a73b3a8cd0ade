// Threads in which a mock model turns each message into the calls that a test gives.

import { afterAll } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { calls, openModelBot, serveModel } from '../../support/model-server.ts'

/** Starts the model and its bot for one test file. `openReview` opens a new thread, and types the given lines into it. */
export async function reviewsWithModel() {
  const model = await serveModel()
  const { bot } = await openModelBot(model.env)
  afterAll(() => model.close())

  async function openReview(...typed: string[]) {
    const chat = openChat({}, bot)
    for (const line of typed) await chat.say(line)
    const tell = (message: string, written: string, person?: string) => {
      // The step that answers has nothing to add, so Nines' own reply shows.
      model.says(([, request = '']) => calls(request.includes('THE NEW MESSAGE') ? '' : written))
      return chat.say(message, person ? { person } : {})
    }
    return { ...chat, tell }
  }
  return { model, bot, openReview }
}
