// Reads the share of users or requests that an outage hit, and tells it from the share that was fine.

import { quoted, Refusal } from '../../lib/refusal.ts'
import { scanFully } from '../scan/full-scan.ts'
import { exact } from '../scan/numbers.ts'

export const GOOD =
  /\b(?:succe\w+|ok|okay|fine|good|healthy|worked|working|unaffected|survived|stayed up|(?:got|went|came|made it|getting|going) (?:through|thru))\b/i
const BAD =
  /\b(?:fail\w*|err(?:or|ors|ored|oring)|affected|impacted|timed out|slower|locked out|could(?: not|n['’]?t)|unable)\b/i

/** What worked has fallen by the share that follows, and not to it. */
export const FELL_BY =
  /\b(?:success(?: rat(?:e|io))?|availability|uptime)(?: \w+)? (?:dropped|fell|dipped|down)(?: by)?(?: about| around)? $/i

/** Whether the words right beside a share call it the good or the bad one. Taking one for the other turns 3% into 97%. */
export function sideOf(before: string, after: string): 'good' | 'bad' | undefined {
  if (FELL_BY.test(before)) return 'bad'
  const named = /\b(?:success|error|failure) rat(?:e|io)(?: (?!by\b)\w+){0,3}\W*$/i.exec(before)?.[0]
  const words =
    named ??
    after.split(/\b(?:for|and|but|so|how|what|with|without|is that|are we|while|error budget|the rest)\b/i)[0] ??
    ''
  if (BAD.test(words))
    return GOOD.test(words) || /\bno\b|free|\bnot (?:aff|imp)|n['’]t (?:aff|imp|fail)/i.test(words)
      ? undefined
      : 'bad'
  return GOOD.test(words) &&
    !/\b(?:not?|never|stopped)\b|(?<!\bwe|perce)n['’]?t\b|^\W*(?:still )?(?:ok|okay|fine)$/i.test(words)
    ? 'good'
    : undefined
}

export const EVERYBODY =
  /\b(?:eve?ry(?:one|body)|every (?:single )?(?:user|customer|request)|all (?:of )?(?:the |our )?(?:users|customers|traffic|requests)|(?:full|total|complete) outage)\b/i

const FULLY = ['fully', 'completely', 'totally', 'entirely', 'hard', 'all']

/** "It was fully down", but not "it wasn't fully down" or "it was almost fully down". */
export function saysFullyDown(text: string): boolean {
  const said = text
    .toLowerCase()
    .split(/[\s,.!]+/)
    .filter((word) => !['actually', 'really'].includes(word))
  return said.some((word, at) => {
    const state = said.slice(at + 1, at + 3)
    const isDown = state.some((each) => ['down', 'offline', 'unavailable', 'dead'].includes(each))
    return ['was', 'were'].includes(word) && isDown && state.some((each) => FULLY.includes(each))
  })
}

export const badImpact = (
  question = 'What share of users did it hit? It has to be over 0% and at most 100%.',
  likely = ['50%', '100%'],
): Refusal => new Refusal('bad-share', question, '/slo log checkout 47m 30%', likely, 'share')

/** The question for a share with two readings: "0.25" is a fraction or a percentage, and "10-15%" has two ends. */
export function unclearImpact(text: string): Refusal | undefined {
  const values = scanFully(text)
  if (values.some(({ kind }) => kind !== 'number' && kind !== 'percent')) return undefined
  const written = values.map(({ kind, value }) => exact(kind === 'percent' ? 100 * value : value))
  const [first = 0] = written
  const isFraction = values.length === 1 && values[0]?.text === text.trim() && values[0].kind === 'number'
  const readings = isFraction ? [exact(100 * first), first] : written
  if (new Set(readings).size !== 2 || readings.some((percent) => !(percent > 0 && percent <= 100))) return undefined
  const likely = [...new Set(readings)].map((percent) => `${percent}%`)
  return badImpact(`Should I count ${quoted(text)} as ${likely.join(' or ')} of users?`, likely)
}
