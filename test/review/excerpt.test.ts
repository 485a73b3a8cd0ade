// A model's cut of a message stands if it keeps the meaning, and is widened if it doesn't.

import { expect, test } from 'vitest'
import { excerpt } from '../../src/values/review/excerpt.ts'

/** The model's cut stands in square brackets. */
function kept(marked: string, kind: string): string {
  const [from, to] = [marked.indexOf('['), marked.indexOf(']') - 1]
  return excerpt(marked.replace(/[[\]]/g, ''), { from, to }, { kind })
}

test.each([
  ['action', '[add fencing] till next wednesday'],
  ['action', '[block cross-region promotion] until 27 Nov'],
  ['action', 'I think we really ought to [add an alert on waiting clients] by Friday'],
  ['action', '[add a canary webhook] to prevent a repeat'],
  ['action', 'could you jot down [add a probe], thanks'],
  ['lesson', 'my main takeaway from all this mess is that [restores are too slow]'],
  ['cause', 'after a long dig we found that [the pool was too small]'],
  ['cause', "ok so basically [the health check doesn't look at the queue]"],
  ['cause', '[the disk filled up] and nobody noticed'],
  ['cause', 'no, [the pool was too small]'],
  ['cause', 'Idris [truncated the wrong table]'],
  ['cause', "I'm not sure. [The pool was too small]"],
  ['impact', 'the draft never says [the data diverged]'],
  ['impact', 'you forgot to mention that [logins failed]'],
  ['impact', '[half of all requests failed] until 23:32'],
  ['badly', "what didn't work: [the restart took an hour]"],
  ['guess', 'probably [my deploy from 15:15]'],
  ['ruled-out', 'we ruled out [the config change]'],
])('a cut that keeps the meaning stands (%s): %s', (kind, marked) => {
  expect(kept(marked, kind)).toBe(/\[(.*)\]/.exec(marked)?.[1])
})

test.each([
  ['cause', "it wasn't [DNS]"],
  ['cause', 'it wasnt [the config change]'],
  ['cause', 'it was not the disk and [the new cache layer]'],
  ['cause', 'we ruled out [the config change]'],
  ['cause', 'ruled out: [the config change]'],
  ['cause', 'we acquitted [the cache]'],
  ['cause', '[the config change] was fine'],
  ['cause', 'nothing shows that [the pool was too small]'],
  ['cause', 'it could be [the cache]'],
  ['cause', 'probably [my deploy from 15:15]'],
  ['cause', 'Tom thinks [the pool was too small]'],
  ['cause', 'the vendor claims [a fibre was cut]'],
  ['cause', '[the pool was too small], I think'],
  ['cause', "[the pool was too small] but I'm not sure"],
  ['cause', 'maybe the disk filled up and [the writes were lost]'],
  ['impact', 'we almost [lost the whole table]'],
  ['impact', 'the log never says [the data diverged]'],
  ['impact', "the draft shouldn't say [the data diverged]"],
  ['fix', "[restarting the pods] didn't help"],
  ['fix', 'we failed to [restart the pods]'],
  ['action', 'maybe [shard the orders table]'],
  ['action', '[shard the orders table] if it happens again'],
  ['action', '[shard the orders table], but only if it happens again'],
  ['action', 'if it happens again, [shard the orders table]'],
  ['action', '[freeze all deploys] until the budget recovers'],
  ['action', '[page the on-call] when the lag is over a minute'],
])('a cut that drops a negation, a hedge or a condition is widened (%s): %s', (kind, marked) => {
  expect(kept(marked, kind)).toBe(marked.replace(/[[\]]/g, ''))
})
