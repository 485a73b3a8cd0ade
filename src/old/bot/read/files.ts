// Decides what becomes of the files in a message. A subcommand takes them, they count as pasted text, or they're searched for. Otherwise
// the reply says that they weren't read.

import { sloCall } from '../../../core/call.ts'
import { type Input, readableFiles } from '../../../core/input.ts'
import { NO_DATA, type SentFile, WEB_PAGE } from '../../../core/platform/download.ts'
import { Refusal } from '../../../core/refusal.ts'
import { unreadFiles, unreadText } from '../../../core/run/unread-files.ts'
import { isWebPage } from '../../../format/decode.ts'
import { countText } from '../../../format/numbers.ts'
import { LONGEST_PASTE } from '../../../format/text.ts'
import { ASKS_TO_IMPORT } from '../../../imports/read/requests.ts'
import { CATCH_UP } from '../../../sentences/plain-forms/fixed-phrases.ts'
import { isForImport, isForSearch } from '../../english/slo/import.ts'

/** Moves the text of files that no subcommand takes into the message, where it may be a timeline or a list of numbers. A pasted transcript becomes a file. */
export function withFilesPasted(input: Input): Input {
  if (!('say' in input)) return input
  const [first = '', ...pasted] = input.say.split('\n')
  const bringsTranscript = CATCH_UP.test(first) && (pasted.length > 0 || input.files)
  if (bringsTranscript && !input.edited) {
    const files = [...(input.files ?? []), { name: 'transcript', text: pasted.join('\n'), isPasted: true as const }]
    return { call: sloCall('catch-up'), files }
  }
  if (!input.files) return input
  const files = readableFiles(input)
  const isTaken = (words: string) => files.some((file) => isForImport(file, words))
  const isPage = (file: SentFile): boolean => 'text' in file && isWebPage(file.name)
  // Its markup isn't part of a question.
  if (files.some(isPage) && !ASKS_TO_IMPORT.test(input.say)) {
    const others = input.files.map((file) => (isPage(file) ? { name: file.name, problem: WEB_PAGE } : file))
    return withFilesPasted({ ...input, files: others })
  }
  if (isTaken(input.say) || (files.length > 0 && files.every((file) => isForSearch(file, input.say)))) return input
  const say = [input.say, ...files.map((file) => file.text.replace(/\r\n/g, '\n'))].join('\n').trim()
  if (say.length <= LONGEST_PASTE) return { ...input, say, files: unreadFiles(input) }
  const problem = isTaken('')
    ? "it's too long for a question. Send it with “import this” first"
    : `it's too long for a timeline, with over ${countText(LONGEST_PASTE)} characters, and isn't a table of incidents`
  return { ...input, files: input.files.map((file) => ('text' in file ? { name: file.name, problem } : file)) }
}

/** Throws a Refusal if an answer without the unread files could be wrong. A picture or a linked document beside a question only gets a remark. */
export function checkFiles(input: Input): void {
  const unread = unreadFiles(input)
  const hasMore =
    readableFiles(input).length > 0 || ('say' in input && input.say !== '' && !ASKS_TO_IMPORT.test(input.say))
  if (unread.some(({ problem }) => !NO_DATA.includes(problem) || !hasMore))
    throw new Refusal('unread-file', unreadText(unread), '/slo import')
}
