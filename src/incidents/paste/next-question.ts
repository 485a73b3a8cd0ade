// Asks for one thing that a pasted timeline has left open, with the likeliest lines as buttons.

import { type Raw, sloCall } from '../../core/call.ts'
import { question, ranked, withParts } from '../../core/parts.ts'
import type { Reply } from '../../core/reply.ts'
import { loadReview } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { isExact } from '../../record/size.ts'
import { usualSlos } from '../../slos/choose.ts'
import type { Incident, Line, TimedPhase } from '../../store/record.ts'
import { GOOD } from '../../values/outage/share.ts'
import { exact } from '../../values/scan/numbers.ts'
import { DAY_MS } from '../../values/time.ts'
import { cuesOf, START } from '../../values/timeline/cues.ts'
import type { TimedLine } from '../../values/timeline/instants.ts'
import { lineLabel } from '../../values/timeline/timeline.ts'
import { isShare, valuesIn } from '../../values/values.ts'
import { refOf } from '../find.ts'
import { utcText } from '../instants.ts'
import { sharesIn } from './read.ts'
import { type ShareFrom, steppedPhases } from './shares.ts'

interface Open {
  readonly words: string
  /** Each has the values for /slo edit. */
  readonly choices: readonly { readonly label: string; readonly values: Raw }[]
}

const MOST_CHOICES = 3
const MOST_SLOS = 4

function aboutStart({ start }: TimedPhase, events: readonly TimedLine[], zone: string): Open | undefined {
  if (start.isStated) return undefined
  const lines = events.filter(({ at }) => at >= start.low && at <= start.high).slice(-MOST_CHOICES)
  const choices = lines.map((line) => ({ label: lineLabel(line, zone), values: { start: utcText(line.at) } }))
  return { words: 'When did it start?', choices }
}

function aboutEnd(phase: TimedPhase, events: readonly TimedLine[], zone: string, now: number): Open | undefined {
  const { end, isRunning } = phase
  if (end.isStated || isRunning) return undefined
  const mayBeDown = end.high === null && now - end.low < DAY_MS
  const choices = events
    .filter(({ at }) => at > end.low && at <= (end.high ?? Infinity))
    .toSorted((a, b) => cuesOf(b.text).end - cuesOf(a.text).end || b.at - a.at)
    .slice(0, MOST_CHOICES - Number(mayBeDown))
    .toSorted((a, b) => a.at - b.at)
    .map((line) => ({ label: lineLabel(line, zone), values: { end: utcText(line.at) } }))
  const stillDown = { label: 'Still down', values: { end: 'running' } }
  return { words: 'When was it over?', choices: mayBeDown ? [...choices, stillDown] : choices }
}

/** The shares in lines that tell of trouble, each from its line's time on. */
function sharesOver(events: readonly TimedLine[]): ShareFrom[] {
  const all = events.flatMap(({ at, text }) => {
    const [share, other] = valuesIn(text).filter(isShare)
    const isOfTrouble = cuesOf(text).start >= START.symptom || cuesOf(text).still
    const isFailed = share && !other && share.value > 0 && share.value <= 1 && !GOOD.test(text)
    return isOfTrouble && isFailed ? { at, percent: Number(exact(100 * share.value)) } : []
  })
  return all.filter(({ percent }, nth) => percent !== all[nth - 1]?.percent)
}

/** Such as "100%, then 10%". */
function stepsChoice({ phases }: Incident, steps: readonly ShareFrom[]): Open['choices'] {
  const stepped = steps.length > 1 && steps.length <= MOST_CHOICES + 1 ? steppedPhases(phases, steps) : undefined
  if (!stepped?.every(isExact)) return []
  const shares = steps.map(({ percent }) => `${percent}%`)
  const written = stepped.map(({ start, end }, nth) => `${utcText(start.high)} to ${utcText(end.low)} ${shares[nth]}`)
  return [{ label: shares.join(', then '), values: { phases: written.join('; ') } }]
}

function aboutShare(incident: Incident, lines: readonly Line[], events: readonly TimedLine[]): Open | undefined {
  const { phases } = incident
  if (phases.every(({ share }) => share.isStated)) return undefined
  const steps = sharesOver(events)
  const told = [...sharesIn(lines.map(({ text }) => text)), ...steps.map(({ percent }) => `${percent}%`)]
  const named = [...new Set(told)].filter((share) => share !== '100%').slice(0, MOST_CHOICES - 1)
  const choices = [...named, '100%'].map((share) => ({
    label: share === '100%' ? 'All failed' : share,
    values: { share, phase: 'all' },
  }))
  return { words: 'What share of requests failed?', choices: [...stepsChoice(incident, steps), ...choices] }
}

function aboutSlo({ slo, service, objective }: Incident, { slos, viewer }: Turn): Open | undefined {
  const names = usualSlos(slos, viewer.place).map(({ name }) => name)
  if ((slo ?? service ?? objective) !== null || names.length === 0) return undefined
  return {
    words: 'Which service was it?',
    choices: names.slice(0, MOST_SLOS).map((name) => ({ label: name, values: { move: name } })),
  }
}

function findOpen(incident: Incident, lines: readonly Line[], zone: string, turn: Turn): Open | undefined {
  const events = lines
    .flatMap(({ kind, text, happenedAt }) => (kind === 'timeline' && happenedAt ? { at: happenedAt, text } : []))
    .toSorted((a, b) => a.at - b.at)
  for (const [nth, phase] of incident.phases.entries()) {
    const open = phase.kind === 'timed' && (aboutStart(phase, events, zone) ?? aboutEnd(phase, events, zone, turn.now))
    if (!open) continue
    const choices = open.choices.map(({ label, values }) => ({ label, values: { ...values, phase: `${nth + 1}` } }))
    return { ...open, choices }
  }
  return aboutSlo(incident, turn) ?? aboutShare(incident, lines, events)
}

/** Adds the next question on the receipt's review, if it has one. */
export async function withNextQuestion(reply: Reply, turn: Turn): Promise<Reply> {
  const seen = reply.thread?.review ? await loadReview(turn, reply.thread.review) : undefined
  const incident = seen?.incidents.findLast(({ isLogged, counts }) => !isLogged && counts === 'yes')
  const open = seen && incident && findOpen(incident, seen.lines, seen.review.zone, turn)
  if (!open) return reply
  const row = open.choices.map(({ label, values }) =>
    turn.context.button(label, sloCall('edit', { ...values, incident: refOf(incident), asks: 'yes' })),
  )
  return withParts(reply, question(open.words), ranked('answer', ...row))
}
