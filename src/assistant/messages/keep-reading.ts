// Has the language model read some messages, and saves what it has found.

import type { Model } from '../../core/services/model.ts'
import { saveFindings } from '../../features/incidents/findings/save.ts'
import { untilSaved } from '../../features/record/change.ts'
import type { Reader } from '../../features/record/reader.ts'
import { ownSlos } from '../../features/slos/choose.ts'
import type { Change } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { slosNamedIn } from '../names.ts'
import { entryFindings } from './entry-findings.ts'
import { type OutageFindings, outageFindings } from './outage-findings.ts'
import { burnTimesText } from './reading/burn-times.ts'
import type { Findings, Said } from './reading/items.ts'
import { MOST_EARLIER, readMessages } from './reading/read.ts'
import type { ShownRecord } from './reading/request.ts'
import type { Setting, Story } from './setting.ts'

export interface Messages {
  /** They're only there for context. */
  readonly earlier: readonly Said[]
  readonly fresh: readonly Said[]
}

export const wordsOf = ({ earlier, fresh }: Messages): string =>
  [...earlier.slice(-MOST_EARLIER), ...fresh].map(({ text, body = text }) => body).join('\n')

interface Asking {
  readonly model: Model
  readonly wantsEntries: boolean
  /** An entry has to be copied from its message, so that it can't have anything else that the model has seen. */
  readonly mustQuote?: boolean
  /** Somebody's answer waits for it. */
  readonly isAwaited?: boolean
}

/** Undefined if the model fails. */
export function askModel(
  shown: ShownRecord,
  messages: Messages,
  { model, wantsEntries, mustQuote = false, isAwaited = false }: Asking,
  { context, clock, viewer }: Reader,
): Promise<Findings | undefined> {
  const lines = model.mayWrite && !mustQuote ? 'worded' : 'quoted'
  /** Prometheus isn't asked about another team's SLO that nobody has named. */
  function meantOf(slos: readonly SloRow[]): readonly SloRow[] {
    const meant = new Set([...slosNamedIn(wordsOf(messages), slos), ...ownSlos({ slos, viewer })])
    return meant.size > 0 ? [...meant] : slos
  }
  return readMessages(shown, messages.earlier.slice(-MOST_EARLIER), messages.fresh, {
    model,
    wanted: wantsEntries ? lines : 'figures',
    clock,
    asker: context.asker,
    isAwaited,
    burnTimes: (slos, messages) => burnTimesText(meantOf(slos), messages, clock.zone, context),
  })
}

/** @param own the review of an entry that names no outage, unless the model says what the messages are about */
export function toFindings(read: Findings, setting: Setting, own?: Story): OutageFindings {
  const { findings, stories, links } = outageFindings(read.outages, setting)
  const entries = entryFindings(read, stories, stories.get(read.about ?? '') ?? own, setting)
  return { findings: [...findings, ...entries], stories, links }
}

type Planned = Pick<OutageFindings, 'findings'> & { readonly reader: Reader }
type Saved = { readonly change: Change | undefined }

/** The model may take minutes, so `plan` has to load the record again. It does so once more if somebody changes that meanwhile. */
export const saveReading = <F extends Planned>(reader: Reader, plan: () => Promise<F>): Promise<F & Saved> =>
  untilSaved(reader, async ({ lastSeen }) => {
    const found = await plan()
    return { ...found, change: await saveFindings(found.findings, { ...found.reader, lastSeen }, { isReading: true }) }
  })
