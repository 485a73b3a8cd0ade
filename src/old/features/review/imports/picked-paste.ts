// Saves a pasted timeline once a choice has been made for it. Either a language model has picked its start, detection
// and end, or somebody has pressed a button to say how its times are meant.

import { badButton } from '../../../../core/buttons.ts'
import { type Args, optional } from '../../../../core/option.ts'
import { withFrontMatter } from '../../../../documents/front-matter.ts'
import { loadDocument } from '../../../../documents/stored.ts'
import { maskSecrets } from '../../../../format/secrets.ts'
import { clean } from '../../../../format/text.ts'
import { fieldOptions, INCIDENT_FIELDS, REVIEW_FIELDS } from '../../../../incidents/fields.ts'
import { freeText, instant } from '../../../../incidents/options.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import { type Postmortem, readPostmortem } from '../../../../values/postmortem/postmortem.ts'
import { readLayout } from '../../../../values/timeline/layout.ts'
import { parsePicks } from '../../../../values/timeline/picked.ts'
import { findTimeline } from '../../../../values/timeline/timeline.ts'
import type { Overwrite } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { WHICH } from '../../slo/edit.ts'
import { keepPaste, keepPostmortem, overwriteByPaste } from './paste.ts'
import type { Paste } from './paste-times.ts'

const OPTIONS = {
  text: optional(freeText, 'The timeline, unless it is that of the stored document'),
  lines: optional(freeText, 'Its start, detection and end: 2;3;8'),
  later: optional(instant, 'From when its times are those after the clocks went back'),
  document: optional(freeText, 'The postmortem that it is part of'),
  dated: optional(freeText, 'Whether its day was picked'),
  latest: optional(freeText, 'The day by which it had happened'),
  kept: optional(freeText, 'The stored document that it is part of'),
  stated: optional(freeText, 'Whether the same message has given its outage already'),
  request: optional(freeText, 'What to answer once that is read'),
  service: fieldOptions(REVIEW_FIELDS).service,
  lead: fieldOptions(INCIDENT_FIELDS).lead,
  ...WHICH,
}

/** Throws a Refusal if it's part of a stored document that is gone. */
async function readPaste(args: Args<typeof OPTIONS>, context: Context): Promise<Paste> {
  const { text: given, lines, later, document, dated, latest, kept, stated, request, service, lead, ...which } = args
  const stored = kept === undefined ? undefined : await loadDocument(kept, context)
  // The buttons of version 1.4 have a document's text with its secrets.
  const masked = (words: string | undefined) => (stored && words ? maskSecrets(words) : words)
  const source = masked(document) ?? (stored && clean(withFrontMatter(stored.frontMatter, stored.text)))
  const read = source === undefined ? undefined : readPostmortem(source, true, stored?.path)
  const text = masked(given) ?? read?.timeline
  if (text === undefined) throw badButton()
  const paste = { pasted: text, which, secondPassFrom: later }
  if (read) {
    const postmortem: Postmortem = {
      ...read,
      timeline: text,
      latest: latest ?? read.latest,
      kept,
      isAsKept: document === undefined && given === undefined,
      ...(dated && { isDayPicked: true }),
    }
    return { ...paste, layout: readLayout(text), postmortem }
  }
  const layout = findTimeline(text) ?? readLayout(text)
  const picked = lines === undefined ? layout : { ...layout, picks: parsePicks(lines) }
  return { ...paste, layout: picked, service, lead, stated }
}

export const pickedPaste = subcommand({
  about: 'Keeps a timeline with the lines that were picked',
  traits: { beginsReview: true, switchesReview: true, changesOnlyLines: (raw) => 'stated' in raw },
  hidden: 'plumbing',
  changes: true,
  options: OPTIONS,
  async overwrites(args, context): Promise<Overwrite | undefined> {
    return hasOutage(context.thread.subject) ? overwriteByPaste(await readPaste(args, context), context) : undefined
  },
  async run(args, context): Promise<Reply> {
    const { layout, pasted, which, postmortem, ...extras } = await readPaste(args, context)
    if (postmortem) return keepPostmortem(postmortem, args.request ?? '', which, context, args.later)
    return keepPaste(layout, pasted, which, context, extras)
  },
})
