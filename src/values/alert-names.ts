// Tells an alert from other text, and finds its names and links. They're all that a search for its runbook needs.

import { cut, LONGEST_PASTE, LONGEST_TEXT } from '../lib/format/text.ts'

export interface AlertLink {
  readonly address: string
  /** Its label or its address calls it a runbook. Others mostly lead to a graph, or to a vendor's manual. */
  readonly isRunbook: boolean
}

export interface Alert {
  /** The index of the line that has its state and title, or -1. */
  readonly head: number
  /** One for each kind of alert in the message. Empty if its title only has the values of labels. */
  readonly names: readonly string[]
  /** Other words that may be its name, since senders put their own around it. */
  readonly guesses: readonly string[]
  readonly links: readonly AlertLink[]
}

/**
 * A `plain` state starts an alert by itself. People and logs also write "Resolved:", so a `marked` one needs brackets or a number,
 * or a title that only a monitor writes. A `weak` one always needs such a title, and in brackets it's a log's.
 */
const STATES = {
  plain: ['firing', 'triggered', 're-triggered', 'alarm', 'cloudwatch alarm'],
  marked: ['resolved', 'recovered', 'acknowledged', 'alerting'],
  weak: ['warn', 'no data', 'ok'],
}
const NAME_LABELS = ['alertname', 'alert name', 'alert_name', 'alarm name', 'alarmname', 'problem name']
/** Sentry's title is only the error, so its fields tell that it's an alert. */
const TRACKER_FIELDS = [
  'Short ID:',
  'First Seen:',
  'State: New',
  'State: Regressed',
  'State: Ongoing',
  'State: Escalating',
]
const RUNBOOK_WORDS = ['runbook', 'playbook']
/** What tells TargetDown from PostgreSQL. */
const SYMPTOMS = 'down high low full failed failing failure error errors missing lag stuck slow latency'.split(' ')
const MOST = { headLines: 4, names: 100, links: 200, nameLength: 120, lineLength: 2000, addressLength: 500 }
const MOST_WORDS = { title: 30, name: 8 }

/** A state or a tag before the title: "[FIRING:2]", "[Triggered on {host:a}]", "[prod]", "Triggered #4812:", "CloudWatch Alarm |" */
const MARK = /^[^\p{L}[]{0,10}(?:\[(\p{L}[^\]]{0,100})\]:?|([\p{L} -]{2,16}?)( #\d+)?(?::| \|))\s*/u
/** Datadog ends a title with its scope, as in "on host:a". CloudWatch quotes it, and adds the region. */
const OF_A_MONITOR = / on \p{L}[\w.-]*:\S+$|^"[^"]+" in /u
const LABEL = /^[^\p{L}]{0,10}([\p{L}_ ]{1,20}?)\W{0,3}(?:[=:]|$)[\s*`"]*(.*?)[\s*`",]*$/u
const ADDRESS = /\b[a-z]{4,5}:\/\/[^\s<>|"]+/g
const EMOJI = /(?<!\w):[a-z_]+:/g

const withoutAddresses = (line: string): string =>
  line
    .replace(/\[((?:\[[^\]]*\]|[^[\]])*)\]\(\S+\)/g, '$1')
    .replace(ADDRESS, '')
    .replace(/ ?\(\)?$|\*/g, '')

interface Head {
  /** What follows the states and tags. */
  readonly title: string
  /** It starts like Alertmanager's, so it may only have the values of labels. */
  readonly isOfLabels: boolean
}

/** A state or a tag before a title. */
interface Mark {
  /** In lower case. */
  readonly state: string
  readonly isBracketed: boolean
  /** As in "Resolved #4812:". */
  readonly hasNumber: boolean
}

const isState = (word: string): boolean => Object.values(STATES).some((states) => states.includes(word))

/** Any tag in brackets is a mark, but a bare word before a colon has to be a state. */
function splitMarks(line: string): { marks: Mark[]; title: string } {
  const marks: Mark[] = []
  let title = line
  for (let found = MARK.exec(title); found; found = MARK.exec(title)) {
    const [whole, bracketed, bare, number] = found
    const state = (bracketed?.split(/[:,]| [#\d]| on /)[0] ?? bare ?? '').toLowerCase()
    if (bare && !isState(state)) break
    marks.push({ state, isBracketed: bracketed !== undefined, hasNumber: number !== undefined })
    title = title.slice(whole.length)
  }
  return { marks, title }
}

/** People write "resolved:" too, so that needs brackets or a number. */
const isSureMark = ({ state, isBracketed, hasNumber }: Mark): boolean =>
  STATES.plain.includes(state) || (STATES.marked.includes(state) && (isBracketed || hasNumber))

/** Undefined if the line has no state. */
function readHead(line: string): Head | undefined {
  const { marks, title } = splitMarks(line)
  const isOfMonitor = marks.some(({ isBracketed }) => !isBracketed) && OF_A_MONITOR.test(title)
  if (!isOfMonitor && !marks.some(isSureMark)) return undefined
  return {
    title,
    isOfLabels: marks.some(({ state, isBracketed }) => isBracketed && ['firing', 'resolved'].includes(state)),
  }
}

export const partsOfName = (name: string): string[] =>
  name.split(/(?<=[\p{Ll}\d])(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll})|[_ ]/u)

/** Whether a word can only be the name of an alert, such as KubeJobFailed or disk_almost_full. */
export function isAlertName(word: string): boolean {
  const parts = partsOfName(word.length > MOST.nameLength ? '' : word)
  const hasSymptom = parts.some((part) => SYMPTOMS.includes(part.toLowerCase()))
  return /^\w+$/.test(word) && (parts.length > 2 || (parts.length === 2 && hasSymptom))
}

const wordsOf = (text: string): string[] => text.match(/\w+/g) ?? []
const isCamelCaseName = (word: string): boolean => /\p{Lu}/u.test(word) && isAlertName(word)

/**
 * Alertmanager's title has the values of the labels that it groups by, and then the other shared ones in brackets. The alert's name
 * stands first in one of the two, unless the group has several names. Undefined then.
 */
function nameInTitle({ title, isOfLabels }: Head): string | undefined {
  const quoted = /^"(.+?)"/.exec(title)?.[1]
  // What stands before a colon or a dash is often the service, so the name goes on after those.
  const [phrase = ''] = title.split(/ \(| \| | on \S+:/)
  const [first = '', second] = phrase.trim().split(/[\s,:]+/)
  if (quoted || isAlertName(first)) return quoted ?? first
  const isValues = isOfLabels && !/^\p{Lu}/u.test(phrase)
  const [inBrackets = ''] = wordsOf(title.slice(phrase.length))
  if (isValues) return wordsOf(title).find(isCamelCaseName)
  return isOfLabels && !second && isCamelCaseName(inBrackets) ? inBrackets : phrase.trim()
}

/** The runs of `shortest` or more words in a title. */
export function runsIn(title: string, shortest: number): string[] {
  const words = wordsOf(title).slice(0, MOST_WORDS.title)
  return words.flatMap((_, from) =>
    words
      .slice(from, from + MOST_WORDS.name)
      .map((_, at) => words.slice(from, from + at + 1).join(' '))
      .slice(shortest - 1),
  )
}

/** A field of a message has its label on one line and its value on the next. */
function labelledName(line: string, at: number, lines: readonly string[]): string | undefined {
  const [, label = '', value] = LABEL.exec(line) ?? []
  return NAME_LABELS.includes(label.toLowerCase()) ? value || lines[at + 1]?.replaceAll('`', '').trim() : undefined
}

function linksIn(line: string): AlertLink[] {
  let from = 0
  return [...line.matchAll(ADDRESS)].map(({ 0: found, index }) => {
    const [labelled = ''] = line.slice(from, index + found.length).split('?')
    from = index + found.length
    return {
      address: found.replace(/[).,;*_\]]+$/, ''),
      isRunbook: RUNBOOK_WORDS.some((word) => labelled.toLowerCase().includes(word)),
    }
  })
}

/** The names that start the lines under a title, which only has what the alerts of a group share. */
function listedNames(lines: readonly string[], isGroup: boolean): string[] {
  return lines.flatMap((line) => {
    const words = wordsOf(withoutAddresses(line)).slice(0, 3)
    if (isGroup) return words.find(isCamelCaseName) ?? []
    const [label, name = ''] = words
    return label === 'Alert' && isCamelCaseName(name) ? name : []
  })
}

/** An alert's title with the index of its line, which is -1 if there's none. */
function findHead(text: string, lines: readonly string[]): Head & { readonly at: number } {
  for (const [at, line] of lines.slice(0, MOST.headLines).entries()) {
    const head = readHead(withoutAddresses(line.replace(EMOJI, '')).trim())
    if (head) return { ...head, at }
  }
  const isOfTracker = TRACKER_FIELDS.filter((field) => text.includes(field)).length > 1
  const at = isOfTracker ? lines.findIndex((line) => line.trim() !== '' && !line.endsWith('?')) : -1
  return { title: withoutAddresses(lines[at] ?? ''), isOfLabels: false, at }
}

/** The name in the title, unless that's no sure one and the lines below it list some. */
function namesFromHead(head: ReturnType<typeof findHead>, lines: readonly string[]): string[] {
  const inTitle = nameInTitle(head)
  if (inTitle && isAlertName(inTitle)) return [inTitle]
  const isGroup = /:(?!1\])\d+\]/.test(lines[head.at] ?? '')
  const listed = head.at < 0 ? [] : listedNames(lines.slice(head.at + 1), isGroup)
  if (listed.length > 0) return listed
  return inTitle ? [inTitle] : []
}

function guessNames(name: string | undefined, title: string, lines: readonly string[]): string[] {
  // One word is mostly a service, so it's only a guess if nothing else can be the name.
  const runs = name === undefined ? runsIn(title, 1) : runsIn(name, 2)
  return [...runs, ...wordsOf(withoutAddresses(lines.join(' '))).filter(isCamelCaseName)]
}

/** Each address once, and the runbooks first. */
function distinctLinks(links: readonly AlertLink[]): AlertLink[] {
  const ranked = links.toSorted((a, b) => Number(b.isRunbook) - Number(a.isRunbook))
  return [...Map.groupBy(ranked, ({ address }) => address).values()].flatMap(([first]) => first ?? [])
}

/** Undefined unless the text starts like an alert, labels an alert's name, or links to a runbook. */
export function readAlert(text: string): Alert | undefined {
  const lines = text.split('\n').map((line) => line.slice(0, MOST.lineLength))
  const head = findHead(text, lines)
  const labelled = lines.flatMap((line, at) => labelledName(line, at, lines) || [])
  const links = lines.flatMap(linksIn).filter(({ address }) => address.length <= MOST.addressLength)
  if (head.at < 0 && labelled.length === 0 && !links.some(({ isRunbook }) => isRunbook)) return undefined
  const names = labelled.length > 0 ? labelled : namesFromHead(head, lines)
  return {
    head: head.at,
    names: [...new Set(names.map((name) => cut(name, MOST.nameLength)))].slice(0, MOST.names),
    guesses: names.some(isAlertName) ? [] : guessNames(names[0], head.title, lines),
    links: distinctLinks(links).slice(0, MOST.links),
  }
}

/** Whether its names and links alone still read as an alert. */
const isIdentified = ({ names, links }: Alert): boolean =>
  names.length > 0 || links.some(({ isRunbook }) => isRunbook)

/** Only an alert's names and links, as a text that reads as the same alert. It has ten lines or more if it's long, like any paste. */
function namesAndLinks({ names, links }: Pick<Alert, 'names' | 'links'>): string {
  const lines = [
    ...names.map((name) => `alertname = ${name}`),
    ...links.map(({ address, isRunbook }) => (isRunbook ? `runbook ${address}` : address)),
  ]
  const room = lines.length < 10 ? LONGEST_TEXT : LONGEST_PASTE - LONGEST_TEXT
  const all = `${lines.join('\n')}\n`
  return all.slice(0, all.lastIndexOf('\n', room))
}

/** A message as a search can take it. One that's too long keeps an alert's names and links, or else its start. */
export function searchableText(text: string): string {
  if (text.length <= LONGEST_TEXT) return text
  const alert = readAlert(text)
  return (alert && isIdentified(alert) && namesAndLinks(alert)) || cut(text, LONGEST_TEXT)
}
