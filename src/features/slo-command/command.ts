// Puts /slo together from the subcommands of SLOs, incidents and reports. This folder has what needs to know them all.
//
// For example, "/slo exclude 3" passes decisions/weigh.ts before it's saved, notices.ts tells other channels, and changes.ts has its Undo.

import { z } from 'zod'
import { loadViewer } from '../../core/access/viewer.ts'
import { type Command, command, type Subcommand } from '../../core/command.ts'
import { withStore } from '../../core/context.ts'
import type { Reply } from '../../core/reply.ts'
import { formerKeysOf, namesOfSlos, numberedName } from '../../values/slo-names.ts'
import { loadSlos, openReader } from '../record/reader.ts'
import { ALIASES, GROUPS, USAGE } from './aliases/aliases.ts'
import { retell } from './changes.ts'
import { SUBCOMMANDS } from './subcommands.ts'

const NAMING_FIELDS = ['name', 'slo']

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

const namesChannel = (field: string, value: unknown): value is string =>
  NAMING_FIELDS.includes(field) && typeof value === 'string' && value.includes(' (#')

/** Whether some JSON has, at any depth, an SLO's name with its channel, such as "api (#billing)". */
const hasNameWithChannel = (json: object): boolean =>
  Object.entries(json).some(
    ([field, value]) => namesChannel(field, value) || (isObject(value) && hasNameWithChannel(value)),
  )

/** Gives programs the name "api/2" for an SLO that people know as "api (#billing)". Any command takes both. */
function withNumbers(subcommand: Subcommand): Subcommand {
  const call: Subcommand['call'] = async (raw, context) => {
    const reply: Reply = await subcommand.call(raw, context)
    if (!hasNameWithChannel(reply.answer)) return reply
    const numbered = new Map((await openReader(context)).slos.map((slo) => [slo.name, numberedName(slo)]))
    const json = JSON.stringify(
      reply.answer,
      (field, value) => (namesChannel(field, value) && numbered.get(value)) || value,
    )
    return { ...reply, answer: JSON.parse(json) }
  }
  return { ...subcommand, call }
}

/** Numbers the names in the JSON of every subcommand but the gate, which takes no number and answers with the name that it was asked for. */
const withJsonNames = (all: Command['subcommands']): Command['subcommands'] =>
  Object.fromEntries(Object.entries(all).map(([name, each]) => [name, name === 'gate' ? each : withNumbers(each)]))

export const slo: Command = command({
  name: 'slo',
  about: "Your team's SLOs and incidents: say them once, then ask what's left",
  usual: 'show',
  subcommands: withJsonNames(SUBCOMMANDS),
  brief: {
    slos: 'list',
    slo: 'whole',
    incident: 'whole',
    'slo-policy': 'whole',
    'slo-weekly': 'whole',
    'slo-monthly': 'whole',
    'slo-export': 'whole',
    'slo-discovered': 'whole',
    burns: 'whole',
    'outage-breakdown': 'whole',
    'outage-graph': 'whole',
    postmortem: 'whole',
    quotes: 'whole',
    review: 'whole',
    actions: 'whole',
    'catch-up': 'whole',
    timeline: 'whole',
    'similar-incidents': 'whole',
  },
  async names(context) {
    const { slos } = await withStore(context, async (store) =>
      loadSlos(await loadViewer(context), store, context.asker.now.epochMilliseconds),
    )
    return [...namesOfSlos(slos), ...slos.flatMap(formerKeysOf)]
  },
  retell,
  asked: {},
  examples: ['/slo set checkout 99.9 30d'],
  aliases: ALIASES,
  groups: GROUPS,
  verbs: ['all', 'budget', 'help', 'incident', 'outage', 'undo'],
  usage: USAGE,
  answer: z.union(Object.values(SUBCOMMANDS).flatMap(({ answers = [] }) => answers)),
})
