// What a review can lack, and the entries that fill each gap.

import type { EntryKind } from '../../store/entry-groups.ts'
import { CAUSES, kindOfLabel, LESSONS } from '../record/entry-kinds.ts'
import { oneOf } from '../slos/options.ts'

export const GAPS = {
  cause: { kinds: ['cause'], phrase: 'without a cause' },
  actions: { kinds: ['action'], phrase: 'without actions' },
  lessons: { kinds: LESSONS, phrase: 'without lessons' },
  review: { kinds: [...CAUSES, ...LESSONS, 'action'], phrase: 'without a review' },
} as const satisfies Record<string, { readonly kinds: readonly EntryKind[]; readonly phrase: string }>
export type Gap = keyof typeof GAPS

/** No entry fills this one. It only counts where a postmortem is owed, or may be. */
export const POSTMORTEM = 'postmortem'
type Missing = Gap | typeof POSTMORTEM

export const gap = oneOf('gap', [...Object.keys(GAPS), POSTMORTEM] as Missing[], (given): Missing | undefined => {
  const kind = kindOfLabel(given)
  if (given.toLowerCase() === 'reviews') return 'review'
  if (given.toLowerCase() === 'postmortems') return POSTMORTEM
  return (['cause', 'actions', 'lessons'] as const).find((each) => GAPS[each].kinds.some((gapKind) => gapKind === kind))
})
