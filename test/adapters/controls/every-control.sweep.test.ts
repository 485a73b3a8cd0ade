// Presses each control and sends each form through Bolt and discord.js. None may be refused or ignored, and each has to leave the record
// that it leaves on the console.

import { describe, expect, test } from 'vitest'
import { type Field, formOf } from '../../../src/declarations/reply.ts'
import { THOROUGH } from '../../support/sweeps.ts'
import { PLATFORMS } from '../channels.ts'
import type { Seen } from '../contract.ts'
import { textOf } from '../watched-team.ts'
import { type Door, openConsole, openPlatform } from './doors.ts'
import { GOOD_VALUES, SCENES, type Scene, setUp } from './scenes.ts'

type Values = Readonly<Record<string, string>>
/** The label of a control, or what is typed into a form. */
type Step = string | Values

/** The most presses in a row. */
const DEPTH = 2
/** What these do depends on the press before, so they're tried after each one. */
const ANSWERS = ['Yes', 'Undo', 'Take back']
/** These refusals are questions, if they come with buttons. */
const QUESTIONS = ['confirm', 'which', 'missing']
const RECORD = ['/slo show name:checkout', '/slo incidents', '/slo actions', '/slo review part:summary incident:last']

const formIn = (seen: readonly Seen[]): Seen | undefined => seen.find(({ how, handle }) => how === 'form' && handle)
const labelsIn = (seen: readonly Seen[]): string[] => seen.flatMap(({ buttons }) => buttons.map(({ label }) => label))

function goodValues(fields: readonly Field[], scene: Scene): Values {
  const good = { ...GOOD_VALUES, ...scene.values }
  const open = fields.filter(({ value }) => !value || value.includes('?'))
  return Object.fromEntries(open.flatMap(({ name }) => (good[name] ? [[name, good[name]]] : [])))
}

/** Undefined if there's no such control. */
function take(step: Step, seen: readonly Seen[], door: Door): Promise<Seen[]> | undefined {
  if (typeof step !== 'string') return formIn(seen) && door.fill(formIn(seen), step)
  const on = seen.find((each) => labelsIn([each]).includes(step))
  return on && door.press(on, step)
}

/** Each platform has its own ids for people, reviews and messages, and its own hints. */
const withoutIds = (answer: object): unknown =>
  JSON.parse(
    JSON.stringify(answer, (key, value) =>
      ['author', 'link', 'review', 'example', 'message'].includes(key) ? undefined : value,
    ),
  )

async function readRecord(door: Door): Promise<object> {
  const record: Record<string, unknown> = { isYes: textOf(await door.command('/slo deploy')).startsWith('Yes') }
  for (const line of RECORD) {
    await door.command(line)
    record[line] = withoutIds(door.lastReply().answer)
  }
  return record
}

function faultOf(step: Step, seen: readonly Seen[], door: Door): string | undefined {
  if (step === 'Take back') return seen.some(({ how }) => how === 'removed') ? undefined : 'the message stays'
  if (!textOf(seen)) return 'silence'
  const { type, code = '' } = door.lastReply().answer as { type: string; code?: string }
  const isQuestion = QUESTIONS.includes(code) && labelsIn(seen).length > 0
  return type === 'refusal' && !isQuestion ? `refused: ${textOf(seen)}` : undefined
}

/** Plays a scene afresh, presses these controls, and sends each form that comes up. */
async function playOnPlatform(platform: (typeof PLATFORMS)[number], scene: Scene, path: readonly string[]) {
  await using door = await openPlatform(platform)
  await setUp(door)
  let seen = await scene.play(door)
  const [steps, toPress]: [Step[], string[]] = [[], [...path]]
  for (;;) {
    const step = formIn(seen) ? goodValues(formOf(door.lastReply())?.fields ?? [], scene) : toPress.shift()
    if (step === undefined) return { steps, labels: labelsIn(seen), record: await readRecord(door) }
    steps.push(step)
    seen = (await take(step, seen, door)) ?? []
    const fault = faultOf(step, seen, door)
    if (fault) return { steps, labels: [], fault }
  }
}

/** It skips the steps that only a platform has, such as Discord's menu of a long form's parts. */
async function playOnConsole(scene: Scene, steps: readonly Step[]): Promise<object> {
  await using door = await openConsole()
  await setUp(door)
  let seen = await scene.play(door)
  for (const step of steps) seen = (await take(step, seen, door)) ?? seen
  return await readRecord(door)
}

/** Both platforms mostly take the same steps. */
const consoleRecords = new Map<string, object>()

async function recordOnConsole(scene: Scene, steps: readonly Step[]): Promise<object> {
  const key = JSON.stringify([Object.values(SCENES).indexOf(scene), steps])
  const record = consoleRecords.get(key) ?? (await playOnConsole(scene, steps))
  consoleRecords.set(key, record)
  return record
}

function isWorthPressing(label: string, path: readonly string[], pressed: ReadonlySet<string>, scene: Scene): boolean {
  if (scene.skips?.includes(label)) return false
  if (!THOROUGH && !scene.shows.includes(label)) return false
  return ANSWERS.includes(label) ? !path.includes(label) : path.length < DEPTH && !pressed.has(label)
}

const scenes = Object.entries(SCENES).filter(([, { shows }]) => THOROUGH || shows.length > 0)

describe.each(PLATFORMS)('on %s, every control works', (platform) => {
  test.each(scenes)('from %s', { timeout: 300_000 }, async (_, scene) => {
    const paths: string[][] = [[]]
    const pressed = new Set<string>()
    for (const path of paths) {
      const { steps, labels, record, fault } = await playOnPlatform(platform, scene, path)
      const name = JSON.stringify(steps)
      expect.soft(fault, name).toBeUndefined()
      expect.soft([...steps, ...labels], 'the scene shows no control').not.toEqual([])
      if (record && steps[0]) expect.soft(record, name).toEqual(await recordOnConsole(scene, steps))
      for (const label of new Set(labels.filter((each) => isWorthPressing(each, path, pressed, scene)))) {
        pressed.add(label)
        paths.push([...path, label])
      }
    }

    expect([...pressed]).toEqual(expect.arrayContaining([...scene.shows]))
  })
})
