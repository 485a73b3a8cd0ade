// Keeps an uploaded postmortem as a review.

import { optional } from '../../../../core/option.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { countText } from '../../../../format/numbers.ts'
import { maskSecrets } from '../../../../format/secrets.ts'
import { clean } from '../../../../format/text.ts'
import { freeText } from '../../../../incidents/options.ts'
import { LONGEST_POSTMORTEM, readPostmortem } from '../../../../values/postmortem/postmortem.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { keepPostmortem } from './paste.ts'

export const postmortemFile = subcommand({
  about: 'Keep an uploaded postmortem as a review',
  traits: { beginsReview: true },
  hidden: 'plumbing',
  changes: true,
  readsFiles: true,
  options: { request: optional(freeText, 'What to answer once it is read') },
  run({ request = '' }, context) {
    const [file, other] = context.files
    const postmortem =
      file &&
      !other &&
      file.text.length <= LONGEST_POSTMORTEM &&
      readPostmortem(maskSecrets(clean(file.text)), true, file.name)
    if (postmortem) return keepPostmortem(postmortem, request, {}, context)
    const message = `I can read one postmortem at a time, in Markdown and of up to ${countText(LONGEST_POSTMORTEM)} characters. To keep more for searching, send them with “import this”.`
    throw new Refusal('unread-file', message, '/slo import')
  },
})
