// Completes an option while somebody types it.

import { clean, cut, LONGEST_TEXT } from '../../lib/format/text.ts'
import type { Suggestion } from '../../values/kind.ts'
import type { Asker } from '../asker.ts'
import type { Bot } from '../bot.ts'
import type { Call } from '../call.ts'
import { type Command, findCommand, findSubcommand, shownSubcommands, VALUES } from '../command.ts'
import type { Context } from '../context.ts'

const MOST_SUGGESTIONS = 25
/** The longest completion that every platform can show. */
const LONGEST_LABEL = 100

const asSuggestion = (value: string): Suggestion => ({ label: value, value })

export function createAutocomplete(
  { commands, store, termCache }: Pick<Context, 'commands' | 'store' | 'termCache'>,
  libraryFor: (asker: Asker) => Context['library'],
  onBug: (error: unknown, call: Pick<Call, 'command' | 'form'>) => void,
): Pick<Bot, 'suggest' | 'suggestStored'> {
  return {
    async suggestStored(call, option, typed, asker) {
      if (!findSubcommand(commands, call)?.options[option]?.kind.stored) return []
      const command = findCommand(commands, call.command)
      const names = (await command?.names?.({ asker, store }).catch(() => [])) ?? []
      const matching = names.filter((name) => name.toLowerCase().includes(typed.toLowerCase()))
      return matching.slice(0, MOST_SUGGESTIONS).map(asSuggestion)
    },

    suggest(call, option, keystrokes, asker) {
      // This loads the team's terms for the next keystroke. The current keystroke doesn't wait for them.
      void termCache.load(asker.workspace)
      const command = findCommand(commands, call.command)
      const kind = findSubcommand(commands, call)?.options[option]?.kind
      try {
        const typed = clean(keystrokes.slice(0, LONGEST_TEXT))
        if (command?.picks === option) return matchingSubcommands(command, typed.trim().toLowerCase())
        if (command?.picks !== undefined && option === VALUES) return exampleValues(command, call.form, typed.trim())
        return kind?.suggest?.(typed, { library: libraryFor(asker) }).slice(0, MOST_SUGGESTIONS) ?? []
      } catch (error) {
        onBug(error, call)
        return []
      }
    },
  }
}

/** The subcommands whose name starts with what was typed, then those whose name has it, and then those whose description does. */
function matchingSubcommands(command: Command, typed: string): Suggestion[] {
  const shown = shownSubcommands(command)
  const matching = new Map([
    ...shown.filter(([name]) => name.startsWith(typed)),
    ...shown.filter(([name]) => name.includes(typed)),
    ...shown.filter(([, { about }]) => about.toLowerCase().includes(typed)),
  ])
  return [...matching]
    .slice(0, MOST_SUGGESTIONS)
    .map(([name, { about }]) => ({ label: cutWords(`${name}: ${about}`, LONGEST_LABEL), value: name }))
}

/** Shortens a text to `most` characters, cutting between two words. */
const cutWords = (text: string, most: number): string =>
  text.length <= most ? text : `${cut(text, most - 1).replace(/[\s,;:]+\S*$/, '')}…`

/** Suggests the values from a subcommand's examples. What was typed comes first, so that it can be sent as it is. */
function exampleValues(command: Command, form: string, typed: string): Suggestion[] {
  const head = `/${command.name} ${form} `
  const examples = command.examples.filter((line) => line.startsWith(head)).map((line) => line.slice(head.length))
  const matching = examples.filter((values) => values.startsWith(typed))
  return [...new Set(typed === '' ? matching : [typed, ...matching])].map(asSuggestion)
}
