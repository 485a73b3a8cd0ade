// Presses and forms in Discord, as the gateway events that they cause.

import { components, type Json } from './check.ts'
import type { Held } from './messages.ts'
import { ADA, EVE, interaction, type Person, user } from './world.ts'

/** Presses a button, or chooses an option of a menu. */
export function press(on: Held, token: string, by: Person = ADA): Json {
  const menu = components(on.data.components).find(
    ({ type, options }) => type === 3 && (options as Json[]).some(({ value }) => value === token),
  )
  const data = menu
    ? { custom_id: menu.custom_id, component_type: 3, id: 1, values: [token] }
    : { custom_id: token, component_type: 2, id: 1 }
  return interaction(3, data, by, { message: on.data }, on.channelId)
}

/** `on` is the message whose button opened the form, if one did. */
export function fill(form: Json, values: Readonly<Record<string, string>>, on: Held | undefined, by = ADA): Json {
  const parts = Object.entries(values).map(([name, value], at) => {
    const { type = 4 } =
      ((form.components ?? []) as Json[])
        .map((each) => each.component as Json)
        .find((each) => each?.custom_id === name) ?? {}
    const given = type === 4 ? { value } : { values: value.split(';').filter(Boolean) }
    return { type: 18, id: 2 * at + 1, component: { type, id: 2 * at + 2, custom_id: name, ...given } }
  })
  const picked = [ADA, EVE].filter(({ id }) => Object.values(values).includes(id))
  const resolved = { users: Object.fromEntries(picked.map((each) => [each.id, user(each)])) }
  // Discord sends a form's text back too, without its content.
  const texts = components(form.components).flatMap(({ type }) => (type === 10 ? { type, id: 99 } : []))
  return interaction(
    5,
    { custom_id: form.custom_id, components: [...texts, ...parts], resolved },
    by,
    on && { message: on.data },
    on?.channelId,
  )
}
