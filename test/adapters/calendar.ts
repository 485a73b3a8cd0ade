// A team with an SLO and a deploy gate on Slack or Discord, whose clock a test moves through 2027.

import { onTestFinished, vi } from 'vitest'
import type { Script } from '../support/model-server.ts'
import { type Channel, openWorkspace, type PLATFORMS } from './channels.ts'
import type { Seen } from './contract.ts'
import { startModel } from './whole-bot.ts'

/** @param time such as "05-03 14:10", in UTC. That day is a Monday. */
export const at = (time: string): number => Date.parse(`2027-${time.replace(' ', 'T')}Z`)
export const setClock = (time: string): void => void vi.setSystemTime(at(time))

export const textOf = (seen: readonly Seen[]): string => seen.map(({ text }) => text).join('\n')
export const labelsOf = (seen: readonly Seen[]): string[] =>
  seen.flatMap(({ buttons }) => buttons.map(({ label }) => label))

/** The team's channel has opened checkout, at 99.9% over 30 days. */
export async function openCalendarTeam(platform: (typeof PLATFORMS)[number]) {
  // The SDKs wait for their rate limits by this clock, so it has to run.
  vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true, now: at('04-01 08:00') })
  const now = vi
    .spyOn(Temporal.Now, 'instant')
    .mockImplementation(() => Temporal.Instant.fromEpochMilliseconds(Date.now()))
  const model = await startModel()
  onTestFinished(() => {
    now.mockRestore()
    vi.useRealTimers()
  })
  const team = await openWorkspace(platform, { name: 'inc-2027-05-03-checkout', env: model.env })
  await team.ask('team', '/nines zone UTC')
  await team.ask('team', '/slo set checkout 99.9 30d shared=open')
  return {
    ...team,
    model,
    gate: await team.openGate(),
    /** @param script what the model says to it */
    ask(where: Channel, text: string, thread?: string, ...script: Script[]): Promise<Seen[]> {
      model.says(...script)
      return team.ask(where, text, thread)
    },
    /** Presses the first button with such a label. */
    press(seen: readonly Seen[], wanted: string | RegExp): Promise<Seen[]> {
      const label = labelsOf(seen).find((each) => (typeof wanted === 'string' ? each === wanted : wanted.test(each)))
      if (!label) throw new Error(`there is no button ${wanted} among ${labelsOf(seen)} on ${textOf(seen)}`)
      return team.press(
        seen.find((each) => labelsOf([each]).includes(label)),
        label,
      )
    },
  }
}

export type Team = Awaited<ReturnType<typeof openCalendarTeam>>
