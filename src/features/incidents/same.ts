// **Same as #3**: a report turns out to be of a known incident. Its entries go to that review, and worse figures become bad news about it.

import { needed } from '../../core/option.ts'
import { partsOfReply } from '../../core/replies/layout.ts'
import { type Reply, text, withParts } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Change, Edit, Incident } from '../../store/record.ts'
import { isWorse } from '../record/bad-news.ts'
import { saveChange } from '../record/change.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { figuresText, incidentName } from '../record/describe.ts'
import { badNewsFor, findIncidents, openReader } from '../record/reader.ts'
import { addedNews, changed, naming } from '../record/rows.ts'
import { incidentNumber } from '../slos/options.ts'
import { mayStandFor } from './buttons.ts'
import { incidentsNamed } from './find.ts'
import { movedAlong } from './join.ts'
import { askToUpdate } from './other-figures.ts'
import { joinedPostmortemsText } from './postmortem/along.ts'

/** The bad news keeps the report's origin, so it counts wherever the report did. */
async function newsEdits(report: Incident, known: Incident, turn: Turn): Promise<Edit[]> {
  const moved = (await badNewsFor(turn, [report])).map((news) => changed('news', news, { incident: known.id }))
  return isWorse(report, known, turn.now) ? [addedNews(known, report, report), ...moved] : moved
}

/** The first edit removes the report, and leaves it in the known incident's review. */
export async function sameConfirmation(change: Change, turn: Turn): Promise<Reply> {
  const report = editsOf('incident', change)[0]?.after as Incident
  const news = editsOf('news', change).find(({ before }) => !before)?.after
  const all = await findIncidents(turn, { review: report.review })
  const known = all.find(({ id }) => id === news?.incident) ?? all.find(({ slo }) => slo === report.slo) ?? report
  const words = `#${report.number} is part of ${incidentName(known, turn)} now (${figuresText(known, turn.clock)}).`
  const texts = await joinedPostmortemsText(change, turn)
  const reply = confirmation(
    change,
    [text(words, texts && ` ${texts}`)],
    { type: 'review-lines', change: 'none', lines: [] },
    turn,
  )
  const bound = { ...reply, thread: { ...reply.thread, review: known.review, hasUnsavedReport: true as const } }
  return news ? withParts(bound, ...partsOfReply(askToUpdate(known, news, turn), 'change', 'usual')) : bound
}

export const sameAs = subcommand({
  about: 'Say which incident a report is of',
  hidden: 'plumbing',
  changes: true,
  options: {
    as: needed(incidentNumber, 'The incident that stays'),
    incident: needed(incidentNumber, 'The report'),
  },
  async run({ incident, as }, context): Promise<Reply> {
    const turn = await openReader(context)
    const [known] = (await incidentsNamed(as, undefined, turn)) as [Incident]
    const [report] = (await incidentsNamed(incident, undefined, turn)) as [Incident]
    if (report.isLogged || !mayStandFor(known, report))
      throw new Refusal('changed-since', "One of those has changed since, so I've left them apart.")
    const edits = [
      naming(
        ['removal'],
        changed('incident', report, { isRemoved: true, review: known.review, joinedInto: known.review }),
      ),
      ...(await newsEdits(report, known, turn)),
      ...(await movedAlong(known, [report], turn)),
    ]
    const summary = `take ${incidentName(report, turn)} for ${incidentName(known, turn)}`
    return sameConfirmation(await saveChange({ edits, summary, purpose: 'same' }, turn), turn)
  },
})
