// Puts /slo together from the subcommands of SLOs, incidents and reports.

import { z } from 'zod'
import { loadViewer } from '../../core/access/viewer.ts'
import { type Command, command } from '../../core/command.ts'
import { withStore } from '../../core/context.ts'
import { formerKeysOf, namesOfSlos } from '../../values/slo-names.ts'
import { loadSlos } from '../record/reader.ts'
import { ALIASES, GROUPS, USAGE } from './aliases/aliases.ts'
import { FIGURE_ALIASES } from './aliases/figures.ts'
import { withJsonNames } from './json-names.ts'
import { retell } from './retell.ts'
import { SUBCOMMANDS } from './subcommands.ts'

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
    const { slos } = await withStore(context, async (store) => {
      return loadSlos(await loadViewer(context), store, context.asker.now.epochMilliseconds)
    })
    return [...namesOfSlos(slos), ...slos.flatMap(formerKeysOf)]
  },
  retell,
  asked: {},
  examples: ['/slo set checkout 99.9 30d'],
  aliases: [...ALIASES, ...FIGURE_ALIASES],
  groups: GROUPS,
  verbs: ['all', 'budget', 'help', 'incident', 'outage', 'undo'],
  usage: USAGE,
  answer: z.union(Object.values(SUBCOMMANDS).flatMap(({ answers = [] }) => answers)),
})
