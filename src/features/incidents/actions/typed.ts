// Reads the unnamed values of /slo actions and /slo remind, such as "overdue for Mia as csv".

import { type Call, type Raw, sloCall } from '../../../core/call.ts'
import { takeWord } from '../../../core/grammar/saved-names.ts'
import { firstWord } from '../../../core/grammar/tokenize.ts'
import { hasMention } from '../../../lib/format/mentions.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { UnnamedWords } from '../../../values/kind.ts'
import { findName } from '../../../values/slo-names.ts'
import { kindOfLabel } from '../../record/entry-kinds.ts'
import { ENDED_WORDS, incidentFirst, nameAndIncident } from '../typed.ts'

export function readActionList(all: UnnamedWords): Call {
  const [tickets, others] = takeWord(all, ['tickets'])
  const [, words] = takeWord(takeWord(others, ['open'])[1], ['for', 'of'])
  if (/^(?:mine|me)$/i.test(words.text)) return sloCall('my-actions')
  const [format = '', as = tickets] = /(?:\bas )?\b(csv|checklist)\b/i.exec(words.text) ?? []
  const [late = ''] = /\boverdue\b/i.exec(words.text) ?? []
  const text = words.text.replace(format, '').replace(late, '').trim()
  if (['done', ...ENDED_WORDS].includes(text) && !findName(text, words.saved))
    throw new Refusal(
      'left-over',
      "I only list open actions. A review's CSV has those that are done too.",
      '/slo actions csv',
    )
  const which: Raw = text === 'all' ? { incident: text } : nameAndIncident({ ...words, text })
  const isPerson =
    hasMention(text) || (!/\d/.test(text) && (which.name ? !findName(which.name, words.saved) : text.startsWith('@')))
  return sloCall('actions', { ...(isPerson ? { owner: text } : which), as, overdue: late && 'yes' })
}

/** It takes the list's filter. The words of "the owners now" are no part of that. */
export function readRemind(all: UnnamedWords): Call {
  const text = all.text.split(' ').filter((word) => !['the', 'owners', 'everyone', 'everybody', 'now'].includes(word))
  const { form, raw } = readActionList({ ...all, text: text.join(' ') })
  return sloCall('remind', form === 'actions' ? raw : { owner: 'me' })
}

/** "/slo action" and "/slo todo #2" list actions, since they have no text to add. */
export function bareActionLabel(line: string): string | undefined {
  const [word, after] = firstWord(line)
  const { incident, rest } = incidentFirst(after)
  if (rest !== '' || kindOfLabel(word.replace(/:$/, '')) !== 'action') return undefined
  return incident ? `#${incident}` : ''
}
