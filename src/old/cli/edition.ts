// The bot that keeps the record, as the command line gets it.

import type { Edition } from '../../cli/edition.ts'
import { commands } from '../commands.ts'
import { open } from './open.ts'

export const old: Edition = {
  commands,
  open,

  async warmUp(stage, library, stop) {
    const { FIRST_MESSAGES, laterMessages, warmUp } = await import('./warm-up.ts')
    await warmUp(stage === 'first' ? FIRST_MESSAGES : laterMessages(library()), library, stop)
  },

  async loadDemo() {
    const [{ demoConfig }, { beginDemo }] = await Promise.all([import('./demo-team.ts'), import('./demo.ts')])
    return { config: demoConfig(), begin: beginDemo }
  },

  evaluate: async (config, flags) => (await import('./eval.ts')).evaluate(config, flags),

  async *checkModel(config, hasStrangers) {
    const { core, prometheus, model } = config
    if (!model) return
    const { adviseOnContext, checkAnswers, checkModel } = await import('./model-doctor.ts')
    const { metricsFinding } = await import('../../cli/model-checks.ts')
    const findings = await checkModel(model, hasStrangers)
    yield* findings
    if (prometheus && model.mayWrite) yield metricsFinding(model.metrics)
    if (findings[0]?.ok && model.mayWrite) yield await checkAnswers(core, model)
    if (findings[0]?.ok && model.mayWrite) yield* adviseOnContext(model, config.documents !== undefined)
  },
}
