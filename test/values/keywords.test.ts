// A search skips the texts without a trace of its words, so no spelling may lack one.

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { keywords, tracesOf } from '../../src/lib/search/terms.ts'

test('each text has a trace of all its keywords', () => {
  const manual = readFileSync(new URL('../../docs/reference/counting.md', import.meta.url), 'utf8')
  const odd =
    'rolled back,failing over,timed out,DB,k8s,LB,OOM,expiry,reverted,dying,possibility,hoping,SocketTimeout,EC2s'
  const lacking = [...manual.split(/\s/), ...odd.split(',')].filter((text) =>
    keywords(text).some((word) => !tracesOf(word).some((trace) => text.toLowerCase().includes(trace))),
  )
  expect(lacking).toEqual([])
})
