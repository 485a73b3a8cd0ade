// Defines /slo, which remembers a team's SLOs and incidents.

import { z } from 'zod'
import { burnsAnswer } from '../../../burns/answers.ts'
import { exportAnswer, importAnswer } from '../../../imports/answers.ts'
import { zoned } from '../../../slos/ask-zone.ts'
import { decisionAnswer } from '../../../slos/decision.ts'
import { sloAnswer } from '../../../slos/definition.ts'
import { discoveredAnswer } from '../../../slos/measured/discover.ts'
import { policyAnswer } from '../../../slos/policy-words.ts'
import { formerKeysOf } from '../../../values/slo-names.ts'
import { command } from '../../declarations/command.ts'
import { burns } from './burns.ts'
import { loadSlos } from './command-context.ts'
import { connect, disconnect, discover } from './connect.ts'
import { auditAnswer, auditLog } from './decisions/audit.ts'
import { override, overrideForm, overriding, undoOverride } from './decisions/override.ts'
import { rename } from './decisions/rename.ts'
import { deploy, freeze } from './deploy.ts'
import { incidentAnswer } from './edit.ts'
import { exported } from './export.ts'
import { gate, gateAnswer } from './gate.ts'
import { hoursForm, hoursFromToday, saveHours } from './hours/form.ts'
import { imported, importing, readingTable } from './import/subcommands.ts'
import { undoImport } from './import/undo.ts'
import { ownBudgets } from './own-budgets.ts'
import { policy, restore } from './policy.ts'
import { redo } from './redo.ts'
import { show, slosAnswer } from './remaining.ts'
import { forget } from './set.ts'
import { offer, set } from './set-command.ts'
import { remainingAnswer } from './status.ts'
import { tracker, trackerAnswer } from './tracker.ts'
import { trafficSubcommand } from './traffic.ts'
import { undo } from './undo.ts'
import { weekly, weeklyAnswer } from './weekly.ts'
import { would } from './what-if.ts'

export const slo = command({
  name: 'slo',
  about: "Your team's SLOs and incidents: say them once, then ask what's left",
  usual: 'show',
  subcommands: {
    show,
    set,
    deploy,
    freeze,
    forget,
    policy,
    weekly,
    export: exported,
    import: imported,
    connect,
    disconnect,
    discover,
    burns,
    tracker,
    override,
    rename,
    hours: hoursForm,
    'save-hours': saveHours,
    'hours-from-today': hoursFromToday,
    audit: auditLog,
    'override-form': overrideForm,
    overriding,
    'undo-override': undoOverride,
    gate,
    'own-budgets': ownBudgets,
    offer,
    would,
    undo,
    redo,
    zoned,
    traffic: trafficSubcommand,
    restore,
    importing,
    'read-table': readingTable,
    unimport: undoImport,
  },
  names: async (context) => (await loadSlos(context)).flatMap((slo) => [slo.name, ...formerKeysOf(slo)]),
  asked: {},
  examples: ['/slo set checkout 99.9 30d'],
  answer: z.discriminatedUnion('type', [
    sloAnswer,
    slosAnswer,
    remainingAnswer,
    incidentAnswer,
    policyAnswer,
    weeklyAnswer,
    exportAnswer,
    importAnswer,
    discoveredAnswer,
    burnsAnswer,
    gateAnswer,
    trackerAnswer,
    decisionAnswer,
    auditAnswer,
  ]),
})
