// Asks before talk moves an action to a later day, since "this week" is often only a brush-off.

import { nobodyIn } from '../../core/asker.ts'
import { quoted } from '../../core/refusal.ts'
import { buttons, type Reply, text } from '../../core/reply.ts'
import { createButtonMaker } from '../../core/run/stored-calls.ts'
import { actionCall } from '../../incidents/lines/names.ts'
import { dateText } from '../../values/day.ts'
import type { Findings } from '../talk/reading/items.ts'
import type { Watchers } from './fetch.ts'
import { conversationOf, type WatchSetting } from './watch-setting.ts'

const dayText = (day: string): string => dateText(Date.parse(day), 'UTC')

/** The question goes into the thread of that talk if the action can be read there, and otherwise to its team. */
export async function askAboutPostponed({ lines }: Findings, setting: WatchSetting, watchers: Watchers): Promise<void> {
  const [{ team, watch }] = watchers
  const { workspace, store, clock } = setting.reader
  for (const { id, action, sources } of lines) {
    const known = setting.record.lines.find((each) => each.id === id)
    const message = sources.findLast((each) => each.ownWords && setting.isFresh(each))
    const due = action?.due
    if (!known?.due || known.isDone || !message || !due || action.done || due <= known.due) continue
    const isReadThere = [known.place, known.sharedWith].includes(watch.source)
    const place = isReadThere ? watch.source : known.place
    const maker = createButtonMaker((_, query) => query(store), nobodyIn({ workspace, place }, clock.now))
    const question = `Should I move ${quoted(known.text, 200)} from ${dayText(known.due)} to ${dayText(due)}?`
    const yes = maker.button('Yes', { act: 'answer', call: actionCall(known, { due }) })
    const reply: Reply = { look: 'question', blocks: [text(question), ...buttons([yes])], answer: { type: 'reminder' } }
    const within = { thread: message.in?.thread ?? '', conversation: conversationOf(message, watchers) ?? '' }
    const key = `postponed-${id}-${due}`
    await team.watcher.poster.post(workspace, place, await maker.keep(reply), key, isReadThere ? within : undefined)
  }
}
