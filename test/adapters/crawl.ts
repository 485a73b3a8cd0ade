// Presses every button that a reply leads to, and sends every form. Each starts from the record as it was when it was shown.

import { snapshotsOf } from '../support/snapshot.ts'
import type { SeenButton } from './contract.ts'
import type { Office, Shown } from './office.ts'

/** What was typed and pressed, and what the bot sent after the last of those. */
export interface Step {
  readonly path: readonly string[]
  readonly shown: readonly Shown[]
}

interface CrawlOptions {
  onStep(step: Step): void
  /** Whether to press it. All are pressed by default. */
  follows?(on: Shown, button?: SeenButton): boolean
}

const MOST_PRESSES_IN_A_ROW = 4
/** What these do depends on the press before. */
const ANSWERS = ['Yes', 'Undo', 'Share', 'Take back']

/** By a field's name. It's typed if the field is empty, or has a "?" to replace. */
const GOOD_VALUES: Readonly<Record<string, string>> = {
  name: 'checkout',
  service: 'checkout',
  when: '2027-05-05 10:30-12:30',
  end: '2027-05-06 16:50',
  share: '40%',
  note: 'The pool ran dry',
  cause: 'The pool ran dry',
  actions: 'Grow the pool (Tom) by 2027-05-20',
  text: 'action: make the pool larger',
  due: '2027-05-21',
  reason: 'shipping the fix',
  length: '2h',
  target: '99.9',
  hours: 'Mon-Fri 08:00-18:00',
  zone: 'UTC',
}

const TABLE = 'service,start,end\ncheckout,2027-05-01 10:00,2027-05-01 11:00'

function goodValues({ text, values = {} }: Shown): Record<string, string> {
  if (text.startsWith('Import')) return { text: TABLE }
  const open = Object.entries(GOOD_VALUES).filter(([name]) => values[name] === '' || values[name]?.includes('?'))
  return Object.fromEntries(open)
}

/** Buttons that only differ in their numbers and values count as one. */
function kindOf({ label, token }: SeenButton, path: readonly string[]): string {
  const own = `${label.replace(/\d+/g, '')} ${token.replace(/=[^&]*|~[\w-]+|&[\w-]{6}$/g, '')}`
  if (!ANSWERS.includes(label)) return own
  const [command = '', ...presses] = path
  return [command.split(' ', 2), ...presses.slice(-1), own].join(' ').replace(/\d+/g, '')
}

/** The function that it returns does something, crawls from there, and then puts the record back. */
export async function openCrawler(office: Office, { onStep, follows = () => true }: CrawlOptions) {
  const snapshots = snapshotsOf(await office.parts.store())
  const tried = new Set<string>()

  function movesOn(on: Shown, path: readonly string[]): [string, () => Promise<Shown[]>][] {
    if (on.how === 'form' && on.handle && follows(on)) return [['(send)', () => office.fill(on, goodValues(on))]]
    return on.buttons.flatMap((button) => {
      const kind = `${on.spot.place} ${on.spot.who} ${on.to} ${kindOf(button, path)}`
      // A link has no token.
      if (!/^1\W/.test(button.token) || tried.has(kind) || !follows(on, button)) return []
      tried.add(kind)
      return [[button.label, () => office.press(on, button)]]
    })
  }

  async function visit(
    path: readonly string[],
    act: () => Promise<Shown[]>,
    earlier: readonly string[],
  ): Promise<void> {
    const shown = await act()
    onStep({ path, shown })
    // A platform may redraw a message with the buttons that it had, which are for an earlier state.
    const fresh = shown.map((each) => ({
      ...each,
      buttons: each.buttons.filter(({ token }) => !earlier.includes(token)),
    }))
    const offered = [...earlier, ...fresh.flatMap(({ buttons }) => buttons.map(({ token }) => token))]
    const moves = path.length > MOST_PRESSES_IN_A_ROW ? [] : fresh.flatMap((each) => movesOn(each, path))
    if (moves.length === 0) return
    const state = await snapshots.take()
    for (const [at, [label, move]] of moves.entries()) {
      if (at > 0) await snapshots.restore(state)
      await visit([...path, label], move, offered)
    }
  }

  return async (name: string, act: () => Promise<Shown[]>): Promise<void> => {
    const state = await snapshots.take()
    await visit([name], act, [])
    await snapshots.restore(state)
  }
}
