// Finds the calculators of a concept.

import { type Commands, shownForms } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { readOptions } from '../../../typed/command-line.ts'

/** Returns a function that lists a concept's calculators, each with the call of its example. The list is built on first use. */
export function createWorked(commands: Commands): Context['worked'] {
  type Worked = ReturnType<Context['worked']>
  const forms = commands.flatMap((command) => shownForms(command).map(([name, form]) => ({ command, name, form })))
  const cache = new Map<string, Worked>()
  return (concept) => {
    const worked =
      cache.get(concept) ??
      forms.flatMap(({ command, name, form }) => {
        if (form.explains !== concept || form.example === undefined) return []
        const label = command.picks === undefined ? `${command.name} ${name}` : name.replaceAll('-', ' ')
        const raw = readOptions(form, exampleValues(form.example, name))
        return { name: label, call: { command: command.name, form: name, raw } }
      })
    cache.set(concept, worked)
    return worked
  }
}

/** Strips the names of the command and the form from an example line. */
function exampleValues(example: string, form: string): string {
  const rest = example.replace(/^\/\S+\s*/, '')
  return rest.startsWith(`${form} `) ? rest.slice(form.length + 1) : rest
}
