// A thread whose talk a model has read, for the tests of one reading. checkout's budget is 43.2 minutes.

import { encodePress } from '../../../src/core/buttons.ts'
import { sloCall } from '../../../src/core/call.ts'
import { HOUR, model, openTeam, type Team, type Thread } from '../review/unconfirmed/team.ts'
import { calls, wrote } from '../../support/model-server.ts'
import { type Found, type FoundOutage, finds } from '../support/readings.ts'

/** Asks for the cost, and the model finds this. */
export function ask(thread: Pick<Thread, 'say'>, found: Found = {}) {
  model.reads(finds(found))
  return thread.say('what did this cost?', calls('slo ask'), wrote('That much.'))
}

export async function openRead(talk = HOUR, ...outages: (FoundOutage | string)[]) {
  const team = await openTeam()
  const thread = team.thread(talk)
  return { team, thread, answer: await thread.count(...outages) }
}

/** The press that has the model read a thread's lines. */
export const ADD_LINES = {
  text: '',
  labels: ['Add'],
  tokenOf: () => encodePress({ act: 'answer', call: sloCall('add-lines') }) ?? '',
}

/** The minutes that the gate's JSON has as spent: logged, likely, and in the worst case. */
export async function minutes(team: Team, slo = 'checkout'): Promise<number[]> {
  const { spentSeconds, unconfirmed } = await team.readGate(slo)
  const spent = (left: number | null | undefined): number =>
    left === undefined ? spentSeconds / 60 : left === null ? Infinity : 43.2 - left / 60
  const all = [spentSeconds / 60, spent(unconfirmed?.remainingSeconds), spent(unconfirmed?.worstRemainingSeconds)]
  return all.map((each) => Math.round(10 * each) / 10 + 0)
}

export const actions = async (team: Team): Promise<string> => (await team.aside('/slo actions')).text
