// Blanks the places in a recording that a call's notes cite. "[02:40]" looks like a time of day, but is counted from the call's start.

import { words } from '../../lib/search/words.ts'

const ANYWHERE = /\[\d\d?(?::\d\d){1,2}\]/g
/** A chat's export puts its times in front, and a call's notes end each point with one. */
const AT_END = /(?<=\S )\[\d\d?(?::\d\d){1,2}\](?=[^\w\n]*$)/gm
const RECORDINGS = ['recording', 'huddle', 'video']

export function withoutRecordingOffsets(text: string): string {
  const [heading = ''] = text.split('[', 1)
  const isOfRecording = words(heading).some((word) => RECORDINGS.includes(word))
  return text.replace(isOfRecording ? ANYWHERE : AT_END, '')
}
