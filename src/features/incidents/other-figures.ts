// Asks whether an incident should get other figures that somebody has mentioned, and takes the answer.

import { z } from 'zod'
import { askToConfirm, questionParts } from '../../core/ask-first.ts'
import { expiredButton } from '../../core/buttons.ts'
import type { Context } from '../../core/context.ts'
import { needed } from '../../core/option.ts'
import { compact, question, type Reply, ranked, withParts } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { BadNews, Edit, Figures, Incident } from '../../store/record.ts'
import { inStepWith, isWorse } from '../record/bad-news.ts'
import { askFirst, saveChange } from '../record/change.ts'
import type { Turn } from '../record/confirmation.ts'
import { countsAfter } from '../record/coverage.ts'
import { differenceText, figuresText, incidentName } from '../record/describe.ts'
import { mayDropNews } from '../record/permissions.ts'
import { figuresOnly, inSequence } from '../record/phases.ts'
import { badNewsFor, findIncidents, openReader, type ReadContext, type Reader, seesNews } from '../record/reader.ts'
import { dismissCall, hasShownFigures, idIn, updateCall } from '../record/refs.ts'
import { deleted } from '../record/rows.ts'
import { ALL_FIGURES } from '../record/saving/guard.ts'
import { isComplete, isRunning, type Sized } from '../record/size.ts'
import { incidentNumber, words } from '../slos/options.ts'
import { changeCall } from './buttons.ts'
import { exactPhases } from './corrected-phases.ts'
import { revise, revisionSummary, yesLogs } from './figure-edits.ts'
import { NOTHING_SAVED } from './interview/ask.ts'
import { revisionConfirmation, saveAndConfirm } from './revision-confirmation.ts'

/** Marks figures as logged if their incident is logged and running, so that without an end they run for as long as it does. */
const asIncidentWouldCount = (incident: Incident, figures: Figures, now: number): Figures & Sized => ({
  ...figures,
  isLogged: incident.isLogged && isRunning(incident, now),
})

function questionText(incident: Incident, figures: Figures, reader: Reader): string {
  const name = incidentName(incident, reader)
  if (figures.counts === 'excluded') return `Should I stop counting ${name} (${figuresText(incident, reader.clock)})?`
  const difference = differenceText(incident, figures, reader.clock)
  const alsoLogs = yesLogs({ ...incident, ...figuresOnly(figures) }, reader)
  return `Should I change ${name}${alsoLogs ? ' and log it' : ''}: ${difference}?`
}

/**
 * Asks whether an incident should get other figures. Worse ones are stored as bad news, which counts until somebody answers, so they
 * get **Keep it** too. Better ones are only this question.
 */
export function askToUpdate(
  incident: Incident,
  figures: Figures | BadNews,
  reader: Reader<ReadContext & Pick<Context, 'button'>>,
): Reply {
  const { context, clock, now } = reader
  const keep = 'incident' in figures ? { label: 'Keep it', call: dismissCall(figures) } : undefined
  const reply = {
    blocks: [],
    answer: NOTHING_SAVED,
    thread: { review: incident.review },
  }
  if (incident.isLogged && !isComplete(asIncidentWouldCount(incident, figures, now), now)) {
    const words = `What are the right figures for ${incidentName(incident, reader)}? I have ${figuresText(incident, clock)}.`
    const update = context.button('Update…', changeCall(incident))
    return withParts<Reply>(
      reply,
      question(words),
      ranked('answer', update, keep && context.button(keep.label, keep.call)),
    )
  }
  const asking = askToConfirm(questionText(incident, figures, reader), updateCall(incident, figures), compact([keep]))
  return withParts<Reply>(reply, ...questionParts(asking, context))
}

const impact = z
  .object({ value: z.string().regex(/^\d+\/[1-9]\d*$/), of: z.enum(['users', 'requests']).optional() })
  .nullable()
const timed = z.object({
  kind: z.literal('timed'),
  start: z.int(),
  lacksStart: z.literal(true).exactOptional(),
  end: z.int(),
  ending: z.enum(['known', 'unknown', 'none']),
  share: impact,
})
const untimed = z.object({ kind: z.literal('untimed'), day: z.int(), length: z.int().nullable(), share: impact })
const carried = z.object({
  phases: z.array(z.union([timed, untimed])).min(1),
  failed: z.int().nonnegative().nullable(),
  counts: z.enum(['yes', 'planned', 'excluded']).optional(),
})

/** Parses the figures that a button carries as JSON. `incident` is the one that they're for, unless they're a new outage's. */
export function parseFigures(json: string, incident?: Incident): Figures {
  try {
    const { counts, ...figures } = carried.parse(JSON.parse(json))
    const usual = incident ? countsAfter(incident, figures) : 'yes'
    return {
      ...figures,
      phases: inSequence(figures.phases),
      counts: counts ?? usual,
    }
  } catch {
    throw expiredButton()
  }
}

/** The edits for a Yes to other figures: they exclude the incident, or give it those figures and log it if they're complete. */
function updateEdits(incident: Incident, figures: Figures, turn: Turn): Promise<Edit[]> {
  if (figures.counts === 'excluded' && incident.counts !== 'excluded') {
    return revise(incident, { counts: 'excluded' }, turn, ['counts'])
  }
  const isLogged = incident.isLogged || yesLogs({ ...incident, ...figures }, turn)
  const phases = isLogged
    ? exactPhases(asIncidentWouldCount(incident, figures, turn.now), turn.now, incident.number)
    : figures.phases
  return revise(incident, { ...figures, phases, isLogged }, turn, ALL_FIGURES)
}

export const takeFigures = subcommand({
  about: 'Give an incident the figures that somebody has mentioned',
  hidden: 'plumbing',
  changes: true,
  checksShown: true,
  options: {
    incident: needed(incidentNumber, 'Which incident'),
    figures: needed(words('figures', "an outage's figures"), 'Its new figures'),
  },
  async run(args, context): Promise<Reply> {
    const turn = await openReader(context)
    const [incident] = await findIncidents(turn, { id: idIn(args.incident) })
    if (!incident) throw new Refusal('changed-since', "That incident is gone, so I've changed nothing.")
    const edits = await updateEdits(incident, parseFigures(args.figures, incident), turn)
    if (hasShownFigures(incident, context)) return saveAndConfirm(edits, turn)
    const summary = revisionSummary(edits, turn)
    throw await askFirst({ edits, summary }, turn, `That has changed since I asked. Should I ${summary}?`)
  },
})

export const dropNews = subcommand({
  about: 'Keep an incident as it is, despite bad news about it',
  hidden: 'plumbing',
  changes: true,
  options: { news: needed(words('news', 'the id of a report'), 'Which report') },
  async run({ news: id }, context): Promise<Reply> {
    const turn = await openReader(context)
    const [news] = await turn.queries.find('news', { workspace: turn.workspace, id })
    const [incident] = news ? await findIncidents(turn, { id: news.incident }) : []
    if (!news || !incident || !seesNews(news, incident, turn)) {
      throw new Refusal('changed-since', 'Somebody has answered that already, or its incident is gone.')
    }
    const shown = inStepWith(incident, news, turn.now)
    // Each report repeats those before it, and one press answers them all.
    const isRepeated = (each: BadNews): boolean =>
      each.id !== id &&
      each.toldAt <= news.toldAt &&
      mayDropNews(each, incident, turn) &&
      !isWorse(each, shown, turn.now)
    const earlier = (await badNewsFor(turn, [incident])).filter(isRepeated)
    const edits = [news, ...earlier].map((each) => deleted('news', each))
    const summary = `keep ${incidentName(incident, turn)} as it is, without the reported ${figuresText(shown, turn.clock)}`
    return revisionConfirmation(await saveChange({ edits, summary }, turn), turn)
  },
})
