// Keeps markers with their audiences, and notes each one that gets to anybody else.

import type { Place, Shown, Spot } from '../adapters/office.ts'

/** Who gets a text: a spot, and whether everybody there does. */
export interface Reader extends Spot {
  readonly to: Shown['to']
  readonly isScheduled?: boolean
}

export type Audience = (reader: Reader) => boolean

export function createMarks() {
  const audiences = new Map<string, Audience>()
  const leaks: string[] = []
  const rightlyShown: { readonly marker: string; readonly how: string }[] = []
  const logged = new Set<string>()

  function check(text: string, reader: Reader, how: string): void {
    const lowerCase = text.toLowerCase()
    const { who, place, to } = reader
    for (const [marker, audience] of audiences) {
      const at = lowerCase.indexOf(marker)
      if (at < 0) continue
      if (audience(reader)) rightlyShown.push({ marker, how })
      else
        leaks.push(
          `${marker} got to the ${to} (${who} in ${place}) by ${how}: ${text.slice(Math.max(0, at - 80), at + 40)}`,
        )
    }
  }

  return {
    leaks,
    check,
    /** A figure is its own marker, and a name becomes a word that nothing else has. */
    mark(name: string, audience: Audience): string {
      const marker = /^\d/.test(name) ? name : `zq${name}`
      audiences.set(marker, audience)
      return marker
    },
    /** Whether a receipt in this place has said that the outage with this share is logged. */
    hasLogged: (place: Place, share: string): boolean => logged.has(`${place} ${share}`),
    /** Called whenever the record has been put back. */
    forgetLogged: (): void => logged.clear(),
    checkShown(shown: readonly Shown[], how: string, isScheduled = false): void {
      for (const { text, spot } of shown)
        for (const [, share] of text.matchAll(/(?:^Logged|, and logged) .*?([\d.]+%) affected/gm))
          logged.add(`${spot.place} ${share}`)
      for (const { payload, spot, to } of shown) check(payload, { ...spot, to, isScheduled }, how)
    },
    /** The markers that a step has shown to their audience. */
    shownBy: (step: string): string[] => rightlyShown.filter(({ how }) => how === step).map(({ marker }) => marker),
  }
}

export type Marks = ReturnType<typeof createMarks>
