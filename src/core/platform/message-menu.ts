// The items that the bot adds to the menu of every message.

import { searchableText } from '../../values/alert-names.ts'
import { homeCall, sloCall } from '../call.ts'
import type { Input } from '../input.ts'

/** The message whose menu is used. */
interface MenuTarget {
  /** `text` has only the message's words. `whole` also has its mentions and the addresses of its links. */
  readonly text: string
  readonly whole: string
  /** When the message was sent, in epoch milliseconds. */
  readonly sent: number
  /** A mention, or the name of an app. */
  readonly author: string | undefined
  readonly link: string | undefined
}

export interface MenuItem {
  /** Installed apps know an item by its id or its name, so neither can change. */
  readonly id: string
  readonly name: string
  readonly about: string
  /** Whether the item's input belongs to the message's thread, even if nobody has started that thread yet. */
  readonly inThread: boolean
  input(message: MenuTarget): Input
}

/** Builds the input for "Log as incident". `sent` is when the message was sent, in epoch milliseconds. */
export const logAsIncident = (text: string, sent: number): Input => ({
  call: sloCall('log-form', { text, sent: String(Math.round(sent)) }),
})

export const MESSAGE_MENU: readonly MenuItem[] = [
  {
    id: 'explain_terms',
    name: 'Explain terms',
    about: 'Explain the technical terms in this message',
    inThread: false,
    input: ({ text }) => ({ explain: text }),
  },
  {
    id: 'log_incident',
    name: 'Log as incident',
    about: 'Count this outage against an SLO of the channel',
    inThread: true,
    input: ({ text, sent }) => logAsIncident(text, sent),
  },
  {
    id: 'add_to_review',
    name: 'Add to review',
    about: 'Keep this message as a timeline entry, a cause or an action',
    inThread: true,
    input: ({ whole, sent, author, link }) => ({
      call: sloCall('add', { text: whole, sent: String(Math.round(sent)), author, link }),
    }),
  },
  {
    id: 'find_runbook',
    name: 'Find the runbook',
    about: "Show this alert's runbook and earlier incidents",
    inThread: true,
    input: ({ whole }) => ({ call: homeCall('search', { words: searchableText(whole) }), isPublic: true }),
  },
]
