// Finds the calculators of a concept.

import { type Commands, shownForms } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { readOptions } from '../../../typed/command-line.ts'

/** By concept, the forms that work its number, each with the call that its example makes: read when the card is first shown. */
export function createWorked(commands: Commands): Context['worked'] {
  type Worked = ReturnType<Context['worked']>
  const forms = commands.flatMap((command) => shownForms(command).map(([name, form]) => ({ command, name, form })))
  const known = new Map<string, Worked>()
  return (concept) => {
    const worked =
      known.get(concept) ??
      forms.flatMap(({ command, name, form }) => {
        if (form.explains !== concept || form.example === undefined) return []
        const label = command.picks === undefined ? `${command.name} ${name}` : name.replaceAll('-', ' ')
        const raw = readOptions(form, valuesOf(form.example, name))
        return { name: label, call: { command: command.name, form: name, raw } }
      })
    known.set(concept, worked)
    return worked
  }
}

/** An example without the names of its command and form. */
function valuesOf(example: string, form: string): string {
  const rest = example.replace(/^\/\S+\s*/, '')
  return rest.startsWith(`${form} `) ? rest.slice(form.length + 1) : rest
}
