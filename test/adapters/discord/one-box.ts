// Types into a review's form as a person would on Discord, where its short fields share one box.

const LABELS: Readonly<Record<string, string>> = { name: 'SLO', when: 'When', share: 'Impact', detected: 'Noticed' }

/** The form's values after these changes. */
export function typedInto(
  shown: Record<string, string>,
  changes: Readonly<Record<string, string>> = {},
): Record<string, string> {
  const values = { ...shown }
  for (const [name, value] of Object.entries(changes)) {
    const label = LABELS[name]
    if (values.outage && label)
      values.outage = values.outage.replace(new RegExp(`^${label}:.*`, 'm'), `${label}: ${value}`)
    else values[name] = value
  }
  return values
}
