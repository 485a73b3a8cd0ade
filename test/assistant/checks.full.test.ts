// `doctor` and `eval` on the assistant.

import { expect, onTestFinished, test, vi } from 'vitest'
import { readEnvironment } from '../../src/cli/config.ts'
import { evaluate, readCases } from '../../src/cli/eval-run.ts'
import { checkModel } from '../../src/cli/model-doctor.ts'
import { type Said, serveModel } from '../support/model-server.ts'

test.each([
  [{ commands: ['/slo set api 99.5 30d'] }, { text: '{= 37 - 18 as minutes} longer.' }, [true, true]],
  [{ commands: ['/slo set api 99.5 30d'] }, { text: 'Much longer.' }, [true, false]],
  [{ text: 'Saved.' }, {}, [false]],
])('doctor tries a command and an answer', async (first, second, expected) => {
  const model = await serveModel()
  onTestFinished(model.close)
  model.says(first, second)
  const config = readEnvironment({ NINES_MODEL_CONTEXT: '32000', ...model.env })
  const findings = await Array.fromAsync(checkModel(config, false) ?? [])

  expect(findings.map(({ ok }) => ok)).toEqual(expected)
})

/** What a right model does for each case that asks for a change, by a word of that case. */
const CHANGES: Readonly<Record<string, string>> = {
  'keep in mind': '/slo set search target=99.5 window=28d',
  grafana: '/slo edit 2 end=14:38',
  'data folks': '/slo edit 2 share=60%',
  drought: '/slo edit 2 title="The great pool drought" severity=SEV2',
  capped: '/slo note incident=2 kind=cause text="The pool was capped at 20 connections"',
  'Sam takes': '/slo line incident=2 line="action 1" owner=Sam due=2026-11-27',
  pointless: '/slo line incident=2 line="action 2" to=drop',
  'from now on': '/slo policy min=25',
}

test('eval counts the changes of a right model as right, and its empty words as wrong', async () => {
  const model = await serveModel()
  onTestFinished(model.close)
  model.says((messages): Said => {
    const said = messages[1]?.split('THE LAST MESSAGE')[1] ?? ''
    const commands = Object.entries(CHANGES).flatMap(([word, command]) => (said.includes(word) ? command : []))
    return messages.length === 2 && commands.length > 0 ? { commands } : { text: 'Hm.' }
  })
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  onTestFinished(() => write.mockRestore())
  const cases = readCases()
  await evaluate(readEnvironment({ ...model.env }), [`${cases.length}`, '--misses'])
  const printed = write.mock.calls.map(([text]) => text).join('')

  expect(cases.filter(({ say, afterwards }) => afterwards && printed.includes(say))).toEqual([])
  expect(printed).toMatch(/^wrong: how long were we flying blind\?/m)
})
