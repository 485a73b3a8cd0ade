// The buttons of help and the greeting. Their labels can be typed anywhere, whatever was said before.

import { budgetCall, calcCall, homeCall, quizCall, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { type Block, buttons } from '../../core/reply.ts'
import { topicsCall } from '../concepts/calls.ts'

export const HELP_BUTTONS = {
  'Start a review': sloCall('start-review'),
  'Set up': homeCall('setup'),
  'Try a budget': budgetCall('left', { target: '99.9', window: '30d', outages: '47m' }),
  'Quiz me': quizCall('practice'),
  'What can I ask?': homeCall('help'),
  'All commands': homeCall('commands'),
  'All topics': topicsCall(),
  Calculators: calcCall('list'),
  'Set time zone': homeCall('zone'),
  'Explain a message': homeCall('explain'),
} as const
type Label = keyof typeof HELP_BUTTONS

export const helpButtons = (context: Context, ...labels: readonly Label[]): Block[] =>
  buttons(labels.map((label) => context.button(label, HELP_BUTTONS[label])))
