// What the old bot and its language model have to know of the subcommands outside this folder, which don't declare it.

import type { Command, Subcommand } from './declarations/command.ts'

type Added = Pick<Subcommand, 'traits' | 'noun' | 'stakes' | 'forModel' | 'schedules'>

const SCHEDULING = ['daily', 'pause', 'resume', 'skip', 'level', 'reveal', 'change', 'move', 'omit', 'leave-out']

const ADDED: Readonly<Record<string, Added>> = {
  'concept show': { forModel: 'never', traits: { isOverview: true, mayLackOutage: true } },
  'concept answer': { forModel: 'never' },
  'concept term-list': { forModel: 'never' },
  'concept term-save': { stakes: 'corrects' },
  'budget left': { forModel: 'lookup' },
  'calc list': { traits: { ignoresReview: true } },
  'calc incidents': { traits: { ignoresReview: true } },
  'quiz show': { traits: { isOverview: true, mayLackOutage: true } },
  'quiz undo': { traits: { usesReview: true, undoes: true } },
  ...Object.fromEntries(SCHEDULING.map((name) => [`quiz ${name}`, { schedules: true }])),
  'nines zone': { stakes: 'corrects' },
  'nines undo': { stakes: 'corrects', traits: { usesReview: true, undoes: true } },
  'nines report': { noun: 'the report', stakes: 'adds', traits: { ignoresReview: true } },
  'nines reports': { schedules: true },
  'nines undo-upload': { traits: { undoes: true } },
}

export function withTraits(command: Command): Command {
  const subcommands = Object.entries(command.subcommands).map(([name, subcommand]) => [
    name,
    { ...subcommand, ...ADDED[`${command.name} ${name}`] },
  ])
  return { ...command, subcommands: Object.fromEntries(subcommands) }
}
