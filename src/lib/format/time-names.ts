// Names time zones and calendar periods as people do: "Berlin time", "November 2026".

/** The zones that people don't call by the city in their IANA name. */
const ZONE_NAMES: Readonly<Record<string, string>> = {
  'America/New_York': 'Eastern',
  'America/Chicago': 'Central',
  'America/Denver': 'Mountain',
  'America/Los_Angeles': 'Pacific',
  'Asia/Calcutta': 'India',
  'Asia/Kolkata': 'India',
  'Asia/Shanghai': 'China',
}

/** A zone as people write it: "Berlin time", "Pacific time" or "UTC+5:30". */
export function zoneLabel(zone: string): string {
  // IANA counts its offsets the other way round.
  const name = zone.replace('Etc/GMT-', '+').replace('Etc/GMT+', '-').replace('Etc/', '')
  if (!name.includes('/')) return name.replace(/^([+-])0?(?=\d)/, 'UTC$1').replace(':00', '')
  return `${ZONE_NAMES[name] ?? name.split('/').at(-1)?.replaceAll('_', ' ')} time`
}

/** "Berlin time", "UTC". Zones such as Etc/GMT+5 name no city. */
export const zoneName = (zone: string): string =>
  /^(?!Etc).+\//.test(zone) ? `${zone.replace(/.*\//, '').replaceAll('_', ' ')} time` : zone

/** "2026-11@UTC" is "November 2026", "2026-Q3" is "Q3 2026". Undefined for any other text. */
export function periodName(text: string): string | undefined {
  const [, year, part] = /^(\d{4})-(0[1-9]|1[0-2]|[QH]\d|W\d\d)(?:@\S+)?$/.exec(text) ?? []
  if (part === undefined) return undefined
  if (/^\D/.test(part)) return `${part.replace(/W0?(\d+)/, 'week $1 of')} ${year}`
  return new Date(`${year}-${part}`).toLocaleString('en', { month: 'long', year: 'numeric', timeZone: 'UTC' })
}
