// Asks before undoing a change that is over a day old or that later work depends on, because an Undo button never expires.

import type { Refusal } from '../../lib/refusal.ts'
import type { Ms } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { yesOrNo } from '../../values/simple-kinds.ts'
import { DAY_MS, dayText } from '../../values/time.ts'
import { askToConfirm } from '../ask-first.ts'
import { type Call, withArguments } from '../call.ts'
import type { Context } from '../context.ts'
import { optional } from '../option.ts'

export const SURE = { sure: optional(yesOrNo, 'Whether somebody has confirmed it') }

/** Says how old a change is, as in "That change is from 3 Nov." Undefined if the change is at most a day old. */
export async function lateText(changedAt: Ms, context: Context): Promise<string | undefined> {
  if (context.asker.now.epochMilliseconds - changedAt <= DAY_MS) return undefined
  return `That change is from ${dayText(changedAt, await clockOf(context))}.`
}

export const undoQuestion = (reason: string): string => `${reason} Should I still undo it?`

export const confirmUndo = (reason: string, undo: Call): Refusal =>
  askToConfirm(undoQuestion(reason), withArguments(undo, { sure: 'yes' }))
