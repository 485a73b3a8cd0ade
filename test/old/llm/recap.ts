// A recap with 20 timeline lines and 8 actions, and the calls that a thorough model makes of it.

import { calls } from '../../support/model-server.ts'

const PARTS = 'cache queue proxy broker index replica gateway scheduler worker'.split(' ')
const STEPS = [
  'errors start, 40% fail',
  ...PARTS.flatMap((part) => [`${part} checked`, `${part} restarted`]),
  'recovered',
]
const timeline = STEPS.map((text, at) => ({ text, time: `14:${10 + 2 * at}` }))
const actions = PARTS.slice(0, 8).map((part) => `monitor the ${part}`)

export const RECAP = {
  message: [
    'api, yesterday',
    ...timeline.map(({ time, text }) => `${time} ${text}`),
    'Actions:',
    ...actions.map((text) => `- Mo: ${text} by Monday`),
  ].join('\n'),
  calls: calls(
    [
      'slo tell name=api<api> when="2026-11-19 14:10-14:48"<yesterday | 14:10 | 14:48> share=40%<40%>',
      'slo edit detected=14:12<14:12>',
      ...timeline.map(({ time, text }) => `slo note kind=timeline<> text="${text}"<> time=${time}<${time}>`),
      ...actions.map((text) => `slo note kind=action<> text="${text}"<> owner=Mo<Mo> due=2026-11-23<Monday>`),
    ].join('; '),
  ),
  /** The answer of `/slo review` afterwards. */
  record: {
    incidents: [{ from: '2026-11-19T13:10:00Z', seconds: 2280, share: 0.4, detected: '2026-11-19T13:12:00Z' }],
    lines: [
      ...actions.map((text) => ({ text, owner: 'Mo', due: '2026-11-23' })),
      ...timeline.map(({ text }) => ({ text })),
    ],
  },
}
