// Connection draining: whether the longest request finishes before its server stops. New requests still arrive for a while after the
// signal, because not every balancer has heard of it yet. That delay counts towards the grace period, as a preStop hook does.

import { z } from 'zod'
import { needed, otherwise } from '../../core/option.ts'
import { bold, text } from '../../core/reply.ts'
import { durationText, spanText } from '../../lib/format/numbers.ts'
import { abs, add, sign, sub } from '../../lib/math/rational.ts'
import { duration } from '../../values/amount.ts'
import { calculator } from './calculator.ts'

const GRACE =
  'grace(?: period)?|terminationgraceperiod\\w*|timeout|kill(?:s|ed)? after|kills?|killed|sigkill(?: after)?|drain(?:s|ing)?(?: timeout| time)?|deregistration delay|stopped after|shutdown(?: window)?|stop waits'
const DELAY = 'delay|prestop(?: hook| sleep)?|sleep|propagation'

export const connectionDrain = calculator({
  name: 'connection-drain',
  about: 'Whether the longest request ends within the grace period of a shutdown',
  explains: 'connection-draining',
  options: {
    longest: needed(
      duration({
        name: 'longest request',
        sample: '45s',
        likely: ['30s', '45s', '60s', '5m'],
        before:
          'longest(?: request| call| upload| query)?|slowest(?: request)?|requests?|request takes|takes?|uploads?|run for|running|lasts?|last',
        after: 'longest|requests?|uploads?|downloads?|quer(?:y|ies)|calls?|streams?|jobs?',
        trails: true,
      }),
      'How long the longest request takes: 45s',
      'How long does your longest request take?',
    ),
    grace: needed(
      duration({
        name: 'grace period',
        sample: '30s',
        likely: ['30s', '60s', '5m'],
        before: GRACE,
        trails: true,
        after:
          'grace|grace period|until kill|until it is killed|drain(?:ing)?(?: time(?:out)?)?|termination|to shut ?down',
      }),
      'How long the server keeps running after the signal: 30s',
      'How long is the grace period?',
    ),
    delay: otherwise(
      duration({
        name: 'delay',
        sample: '5s',
        before: DELAY,
        after: 'delay|prestop|sleep|propagation|until no new',
        labelledOnly: true,
      }),
      '0s',
      'How long new requests still come after the signal: delay 5s',
    ),
  },
  asked: [
    'is connection draining long enough',
    'is the grace period enough',
    'is the grace period long enough for our longest request',
    'does a 30s grace period suffice for 45s requests',
    'will requests be cut off when the pod is stopped',
    'what terminationGracePeriodSeconds do we need',
    'how long must connection draining last',
    'how long should the drain timeout be',
    'are uploads killed during a deploy',
    'grace period for a rolling deploy with long requests',
  ],
  examples: [
    '/calc connection-drain longest request 45s grace 30s',
    '/calc connection-drain 20s request 30s grace 5s delay',
    '/calc connection-drain 2m 5m',
  ],
  answer: {
    longestSeconds: z.number(),
    graceSeconds: z.number(),
    delaySeconds: z.number(),
    neededSeconds: z.number(),
    spareSeconds: z.number(),
    met: z.boolean(),
  },
  run({ longest, grace, delay }) {
    const need = add(delay, longest)
    const spare = sub(grace, need)
    const met = sign(spare) >= 0
    const lateStart = delay.n === 0n ? '' : ` and can start ${spanText(delay)} after the signal`
    const gap = spanText(abs(spare))
    return {
      blocks: [
        text(
          bold(met ? `Requests finish with ${gap} to spare` : `Requests get cut off ${gap} too early`),
          `: the longest takes ${spanText(longest)}${lateStart}, and the grace period is ${spanText(grace)}.`,
          !met && `\nRaise the grace period to at least ${spanText(need)}.`,
        ),
      ],
      formula: [
        `delay + longest request = ${durationText(delay)} + ${durationText(longest)} = ${durationText(need)} ${met ? '≤' : '>'} ${durationText(grace)}`,
      ],
      assumes: [
        delay.n === 0n
          ? 'no request starts after the signal, so add a delay if your load balancer reacts late'
          : `new requests may still start within ${durationText(delay)} of the signal, which counts towards the grace period`,
        'a request begins just before the server stops taking them',
        'idle and streaming connections end only if the server closes them',
      ],
      sources: ['k8s-pods'],
      answer: {
        longestSeconds: longest,
        graceSeconds: grace,
        delaySeconds: delay,
        neededSeconds: need,
        spareSeconds: spare,
        met,
      },
    }
  },
})
