// Clock times, days and ranges of both as they are written: "3:10 p.m. to 3:40 p.m. EST", "Nov 20 14:02 - Nov 21 01:10", "the 3rd".
// These are only the patterns, which know no day or zone.

const MONTHS = [
  'jan(?:uary)?',
  'feb(?:ruary)?',
  'mar(?:ch)?',
  'apr(?:il)?',
  'may',
  'june?',
  'july?',
  'aug(?:ust)?',
  'sept?(?:ember)?',
  'oct(?:ober)?',
  'nov(?:ember)?',
  'dec(?:ember)?',
]
export const MONTH = `(?:${MONTHS.join('|')})(?![a-zà-ž])(?:\\.(?= ?\\d))?`
export const WEEKDAY =
  '(?:(?:mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?(?! at \\d+(?:[.%]| ?%)| there| idle)|sun)(?:day)?s?)(?![a-zà-ž])(?:\\.(?=,? ?\\d))?'
const ORDINAL = String.raw`\d{1,2}(?:st|nd|rd|th)(?![a-zà-ž])`
/** A year that is counted from today. */
export const YEAR_IN_WORDS = String.raw`(?:(?:last|this) year|\w{1,5} years? ago)(?![a-zà-ž'’])`
const YEAR = String.raw`(?:,? (?:19|20)\d\d(?![\d.,]\d|\d|%)| (?:of )?${YEAR_IN_WORDS})?`
/** A day that can be found on a calendar. */
export const DAY = String.raw`(?:\d{4}-\d{2}-\d{2}(?!\d)|(?:${WEEKDAY},? )?(?:\d{1,2}(?:st|nd|rd|th)?\.? (?:of )?${MONTH}|${MONTH} \d{1,2}(?:st|nd|rd|th)?(?![a-zà-ž]|:?\d|[.,]\d|\s?%|\s(?:min|h|hours?|days?|s|sec)(?![a-zà-ž])))${YEAR}|(?:last |this )?${WEEKDAY}|yesterday|today|tomorrow|last night|tonight|this (?:morning|afternoon|evening)|the day before(?: yesterday)?|(?:the )?${ORDINAL}|(?:(?<=(?:on|am|vom|since) )[0-3]?\d\.\d{1,2}\.|\d{1,2}\.\d{1,2}\.20\d\d)(?!\d)|\d{1,2}\/\d{1,2}(?=,? (?:at |from )?\d{1,2}:))`

const MERIDIEM = String.raw`\s?(?:[ap]m(?![a-zà-ž])|[ap]\.m\.)`
/** Impossible times are found too, so that they can be refused. "99:25" is a credit tier. */
const CLOCK = String.raw`(?<![\d.])[0-8]?\d:\d\d(?::\d\d)?(?![\d%]|:\d)(?:${MERIDIEM})?`
export const IANA_AREAS =
  'Africa|America|Antarctica|Arctic|Asia|Atlantic|Australia|Brazil|Canada|Chile|Etc|Europe|Indian|Mexico|Pacific|US'
export const ZONE = String.raw`(?:\s?(?:Z|UTC|GMT|WET|CES?T|BST|WEST|EES?T|E[SD]T|C[SD]T|M[SD]T|P[SD]T|ET|PT|JST|IST|ICT|SGT|MSK|BRT|AE[SD]T)(?:\s?[+-]\d{1,2}(?::?\d\d)?)?(?![a-zà-ž\d])| ?\+\d{2}:?\d{2}(?!\d)| (?:Eastern|Pacific|Central|local)(?: time)?(?![a-zà-ž])| (?:${IANA_AREAS})(?:\/[a-z_]+){1,2}| Uhr)`
/** A time of day that can't be taken for anything else. */
export const TIME = String.raw`(?:${CLOCK}|\d{1,2}${MERIDIEM}|(?:noon|midday|midnight)(?![a-zà-ž]))`
const HOUR = String.raw`\d{1,2}(?![\d:.,]|\s?%|[a-zà-ž]|-[a-zà-ž])`
const JOINS = String.raw`\s*(?:-|–|—|→|->|~|\/|\.\.\.?|to(?=\d))\s*|,? (?:to|until|till?|through|thru|up to|bis|à)(?: about| around)? |(?<between> and )`
const ENDS = `(?: ?[,;]| -| and| then| ok)*(?: it)?(?: was)?(?: all)? (?:back(?: up)?|up(?: again)?|ended?|ending|closed|over|resolved|fixed|recovered|restored|ok|mitigated)(?: again)?(?: at| by| around)? `
/** An offset behind UTC. In "9:00-10:00 and 11:00-12:00", -10:00 is the end of a range instead. */
const WEST = String.raw` ?-(?:0\d|1[0-2]):?[03]0(?![\d:])(?! and )`
const side = (name: string, hour: string): string =>
  `(?:(?<${name}Day>${DAY})(?:T|,? (?:at |from )?))?(?<${name}Time>${TIME}|${hour})(?<${name}Zone>${ZONE}|${WEST})?(?: on (?<${name}OnDay>${DAY}))?`

/** An instant and a length, as buttons carry it: 20261122T1302Z/2820s. */
export const PINNED = String.raw`(?<stamp>\d{8}T\d{4}(?:\d{2})?Z)/(?<length>\d+)s(?![a-zà-ž0-9])`

/** A range on the clock, by named groups. A bare hour stands only beside a full time ("2-3:30pm") or after "from". */
export const RANGE = [
  `(?<![a-zà-ž\\d][-.]?)${side('from', `${HOUR}(?=(?:${JOINS.replace('?<between>', '?:')})\\d{1,2}(?::\\d\\d|${MERIDIEM}))`)}(?:${JOINS}|(?<ends>${ENDS}))${side('to', String.raw`\d{1,2}(?=\s*(?:$|[,;?!)]|\.(?!\d)))`)}(?:,? (?<onDay>${DAY})(?!,? ${TIME}))?`,
  `(?<=(?:from|between) )(?<fromTime>${HOUR})(?: to | until | till | and )(?<toTime>${HOUR})(?=[\\s,.;?!)]*(?:$|[,.;?!)]|(?:on|yesterday|today|this|last|and|UTC|GMT|CES?T|${WEEKDAY})(?![a-zà-ž])))(?<toZone>${ZONE})?(?:,? (?:on )?(?<onDay>${DAY}))?`,
]
