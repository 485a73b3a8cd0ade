// Has the language model read some talk, and saves what it has found.

import type { Model } from '../../core/services/model.ts'
import type { Finding } from '../../incidents/findings/finding.ts'
import { saveFindings } from '../../incidents/findings/save.ts'
import type { Change } from '../../record/change.ts'
import { untilSaved } from '../../record/races.ts'
import type { Reader } from '../../record/reader.ts'
import { lineFindings } from './line-findings.ts'
import { outageFindings } from './outage-findings.ts'
import { burnTimesText } from './reading/burn-times.ts'
import type { Findings, Said } from './reading/items.ts'
import { MOST_EARLIER, readTalk } from './reading/read.ts'
import type { Setting, Story } from './setting.ts'

export interface Messages {
  /** They're only there for context. */
  readonly earlier: readonly Said[]
  readonly fresh: readonly Said[]
}

/** Undefined if the model fails. */
export function askModel(
  shown: Parameters<typeof readTalk>[0],
  { earlier, fresh }: Messages,
  { model, wantsLines }: { readonly model: Model; readonly wantsLines: boolean },
  { context, clock }: Reader,
): Promise<Findings | undefined> {
  const lines = model.mayWrite ? 'worded' : 'quoted'
  return readTalk(shown, earlier.slice(-MOST_EARLIER), fresh, {
    model,
    wanted: wantsLines ? lines : 'figures',
    clock,
    asker: context.asker,
    burnTimes: (slos, messages) => burnTimesText(slos, messages, clock.zone, context),
  })
}

export interface Found {
  readonly findings: readonly Finding[]
  /** The review of each outage, by the id that the reading has for it. */
  readonly stories: ReadonlyMap<string, Story>
}

/** @param own the review of a line that names no outage, unless the model says what the talk is about */
export function toFindings(read: Findings, setting: Setting, own?: Story): Found {
  const { findings, stories } = outageFindings(read.outages, setting)
  const lines = lineFindings(read, stories, stories.get(read.about ?? '') ?? own, setting)
  return { findings: [...findings, ...lines], stories }
}

type Planned = Pick<Found, 'findings'> & { readonly reader: Reader }
type Saved = { readonly change: Change | undefined }

/** The model may take minutes, so `plan` has to load the record again. It does so once more if somebody changes that meanwhile. */
export const saveReading = <F extends Planned>(reader: Reader, plan: () => Promise<F>): Promise<F & Saved> =>
  untilSaved(reader, async ({ lastSeen }) => {
    const found = await plan()
    return { ...found, change: await saveFindings(found.findings, { ...found.reader, lastSeen }, { isReading: true }) }
  })
