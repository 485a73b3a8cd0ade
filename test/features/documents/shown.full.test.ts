// What a reply shows of a document: a whole section with its warnings, a postmortem's parts, or only a list.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { render as renderDiscord } from '../../../adapters/discord/render.ts'
import { render as renderSlack } from '../../../adapters/slack/render/render.ts'
import { homeCall } from '../../../src/core/call.ts'
import { retirementOf } from '../../../src/features/documents/document.ts'
import { pageFrom, sectionExcerpt } from '../../../src/features/documents/excerpt.ts'
import { outlineOf } from '../../../src/features/documents/outline.ts'
import { parseDocument } from '../../../src/features/documents/parse.ts'
import { storedDocuments } from '../../../src/features/documents/queries.ts'
import { excerptBlocks } from '../../../src/features/documents/quote.ts'
import { documentRow } from '../../support/stores.ts'
import { FILES, openArchive, pathsIn } from './archive.ts'

const filler = (sentences: number) =>
  'The graphs were flat, and people compared them with older ones. '.repeat(sentences).trim()
const fenced = (code: string) => `\`\`\`\n${code}\n\`\`\``
const steps = (count: number) =>
  Array.from({ length: count }, (_, at) => `1. ${filler(3)}\n\n   \`\`\`\n   step${at + 1} --go\n   \`\`\``).join(
    '\n\n',
  )
const REVIEW = '/slo set checkout 99.9 || /slo tell when=14:02-14:49'

const BROKER = `# Broker

Warning: these commands act on the live cluster.

## Before you start

Get a ticket.

## History

${filler(30)}

## Flush the spool

${fenced('mq flush')}

Never do that during a sale.

## Replace a node

${steps(12)}`

describe('a runbook', () => {
  test.each(['', `${REVIEW} || `])(
    "shows its section with the page's warning, its precondition and the warning after it (%s)",
    { tags: 'guessing' },
    async (before) => {
      const { chat } = await openArchive({ ...FILES, 'broker.md': BROKER })
      const { text } = await chat.say(`${before}how do I flush the spool?`)

      expect(text).toMatch(/live cluster[\s\S]*Get a ticket[\s\S]*Flush the spool\s+mq flush\s+Never do that/)
      expect(text).not.toMatch(/graphs|step1/)
    },
  )

  test('stops after a whole step, says how many follow, and Read on gives each once', {
    tags: 'guessing',
  }, async () => {
    const { chat } = await openArchive({ 'broker.md': BROKER })
    const pages = [await chat.say('how do I replace a node?')]
    for (let [page] = pages; page?.labels.includes('Read on'); pages.push(page))
      page = await chat.press(page.tokenOf('Read on'))
    const [, last, more] = /step(\d+) --go\s+(\d+) more steps follow\.$/.exec(pages[0]?.text ?? '') ?? []

    expect(Number(last) + Number(more)).toBe(12)
    expect(pages.flatMap(({ text }) => text.match(/^\d+(?=\. )|(?<=step)\d+/gm) ?? []).map(Number)).toEqual(
      Array.from({ length: 24 }, (_, at) => Math.floor(at / 2) + 1),
    )
  })

  test('starts at the first step, also if a later one has matched', async () => {
    const { chat } = await openArchive({ 'broker.md': BROKER })
    const found = await chat.say('/nines search step12')

    expect(found.text).toContain('step1 --go')
    expect((await chat.press(found.tokenOf('Skip to the match'))).text).toMatch(
      /middle of a section[\s\S]*live cluster[\s\S]*step12/,
    )
  })

  test.each(['N.B.', '**NB:**', 'Note:'])('keeps a command with the %s that ends its section', (label) => {
    const between = Array.from({ length: 4 }, () => filler(4))
    const text = [filler(12), fenced('mq flush'), ...between, `${label} it empties all queues.`].join('\n\n')
    const shown = pageFrom(outlineOf({ title: 'Broker', text }), 0).pieces.map((piece) => piece.text)

    expect(shown.join()).toMatch(/mq flush[\s\S]*empties all queues/)
  })

  test('keeps all steps of a list with the N.B. under it', () => {
    const text = `1. Add a rule.\n${`1. ${filler(6)}\n`.repeat(5)}\n**N.B** Its number is below 100.`

    expect(pageFrom(outlineOf({ title: 'Firewall', text }), 0).next).toBeUndefined()
  })

  test('leaves out sections that only describe, and none with a warning', async () => {
    const page = `# QueueIsFull\n\n## Meaning\n\nIt's full.\n\n## Background\n\n${filler(30)}\n\n## Impact\n\nDo not restart it.\n\n## Mitigation\n\n${fenced('mq grow')}`
    const { text } = await (await openArchive({ 'a.md': page })).chat.say('/nines search QueueIsFull')

    expect(text).toMatch(/It's full[\s\S]*Do not restart[\s\S]*mq grow[\s\S]*I left out “Background”/)
  })

  test.each([
    ['section', filler(20_000)],
    ['table', `| a | b |\n|-|-|\n${'| host | zone |\n'.repeat(20_000)}`],
    ['row', `| a | b |\n|-|-|\n| ${'x'.repeat(50_000)} | b |`],
    ['block of code', fenced('echo 1\n'.repeat(50_000))],
    ['chain of warnings', `Never do this:\n\n${fenced('wipe')}\n\n`.repeat(3000)],
  ])('with a huge %s gets a bounded reply', async (_, body) => {
    const { chat } = await openArchive({ 'a.md': `# Feed the llama\n\n${body}` })
    const { text } = await chat.say('/nines search feed the llama')

    expect(text).toMatch(/^From Feed the llama:\n\n./)
    expect(text.length).toBeLessThan(4500)
  })
})

test('on any page, each block of code is shown as it was written, once, and after its introduction', async () => {
  const line = fc.constantFrom(
    'rm -rf "$A"/* # <b>',
    '  - a: *b*',
    '# stop',
    '\tcat <<E | wc',
    ':::note',
    '1. x',
    '<!-- y -->',
    '{% z %}',
    '---',
    '\\_ &amp;',
  )
  const code = fc.record({
    lines: fc.array(line, { maxLength: 12 }),
    style: fc.constantFrom('fence', 'tilde', 'item', 'quote', 'box', 'indent'),
  })
  const part = fc.oneof(
    code,
    fc.integer({ min: 1, max: 25 }).map(filler),
    fc.constantFrom('## Part', '### Detail', 'Never rush.'),
  )
  const prefixed = (prefix: string, text: string) => text.replace(/^/gm, prefix)
  const styles = {
    fence: fenced,
    tilde: (text: string) => `~~~sh\n${text}\n~~~`,
    item: (text: string) => `1. Type:\n\n${prefixed('   ', fenced(text))}`,
    quote: (text: string) => prefixed('> ', fenced(text)),
    box: (text: string) => `!!! note\n\n${prefixed('    ', fenced(text))}`,
    indent: (text: string) => prefixed('    ', text),
  }
  const property = fc.property(
    fc.array(part, { minLength: 1, maxLength: 40, size: 'max' }),
    fc.nat(),
    async (parts, pick) => {
      const written: string[] = []
      const source = parts.map((each, at) => {
        if (typeof each === 'string') return each
        written.push([`run${at}`, ...each.lines].join('\n'))
        return `Now run${at}:\n\n${styles[each.style](written.at(-1) as string)}`
      })
      const document = {
        id: 'a',
        digest: 'a',
        path: 'a.md',
        link: undefined,
        ...(await parseDocument('a.md', `# The page\n\n${source.join('\n\n')}`)),
      }
      const outline = outlineOf(document)
      for (const first of [pageFrom(outline, 0), sectionExcerpt(outline, pick % (outline.length || 1))]) {
        const seen: string[] = []
        for (let excerpt = first; ; excerpt = pageFrom(outline, excerpt.next as number)) {
          const blocks = excerptBlocks(excerpt.pieces, document)
          const shown = blocks.flatMap((block) => (block.kind === 'code' ? block.text : []))
          for (const each of shown) expect(JSON.stringify(blocks)).toContain(`Now ${each.split('\n')[0]}:`)
          expect(
            [renderSlack({ blocks }).length, renderDiscord({ blocks }).length].every((count) => count <= 2),
          ).toBe(true)
          seen.push(...shown)
          if (excerpt.next === undefined) break
        }
        expect(seen).toEqual(
          first.pieces[0]?.index === 0 && first.pieces.every(({ index }, at) => index === at)
            ? written
            : written.filter((each) => seen.includes(each)),
        )
      }
    },
  )
  await fc.assert(property, { seed: Number(process.env.SEED ?? 1), numRuns: 60 })
})

test('a pasted error gets the summary, the cause and the fix, and the line that matched', {
  tags: 'guessing',
}, async () => {
  const page = `# Uploads fail\n\n## Summary\n\nNobody could upload.\n\n## Timeline\n\n- 10:00 ${filler(30)}\n- 10:05 It logs: inode table has no free slots left\n\n## Root cause\n\nTiny files.\n\n## Resolution\n\nWe packed them.`
  const found = await (await openArchive({ '2025-01-02-uploads.md': page })).chat.say(
    'error: inode table has no free slots left',
  )

  expect(found.text).toMatch(/Nobody could upload[\s\S]*10:05 It logs[\s\S]*Tiny files[\s\S]*We packed them/)
  expect(found.text).not.toContain('graphs')
  expect(found.labels).toContain('Read all')
})

test.each(['', `${REVIEW} || `])(
  'an unsure search lists three documents without a command, and a button shows one (%s)',
  { tags: 'guessing' },
  async (before) => {
    const page = (name: string) =>
      `# ${name} notes\n\nThe zebra herd grazes on ${name}. Run \`zap --all\` now.\n\nzap --all | tee zebra\n\n${fenced('zap zebra')}`
    const { chat } = await openArchive({
      ...FILES,
      ...Object.fromEntries(['Alpha', 'Beta', 'Gamma', 'Delta'].map((name) => [`${name}.md`, page(name)])),
    })
    const list = await chat.say(`${before}how do I find the zebra herd from my laptop?`)

    expect(list.text.match(/^- \w+ notes: The zebra herd grazes/gm)).toHaveLength(3)
    expect(list.text).not.toMatch(/zap|No document has/)
    expect((await chat.press(list.tokenOf(list.labels[0] as string))).text).toContain('zap zebra')
  },
)

describe('an identifier', () => {
  const HOSTS = {
    'db-2.md': `# db-2\n\n## Restart\n\n${fenced('gently')}`,
    'db-3.md': `# db-3\n\nIt follows db-2, and has 10.0.1.21.\n\n## Restart\n\nRestart db-3 at will, and restart it often:\n\n${fenced('roughly')}`,
    'INC-7.md': '# Lost carts\n\nThe gateway at 10.0.1.2 broke.',
    'desk.md': '# Help desk\n\nIT lends out keys.',
  }

  test.each([
    ['how do I restart db-2?', 'gently'],
    ['what happened in INC-7?', 'From Lost carts'],
    ['/nines search 10.0.1.2', 'The gateway at'],
    ['/nines search IT', 'lends out keys'],
    ['how do I restart db-4?', 'No document has “db-4”'],
    ['/nines search "restart the gateway"', 'No document has “restart the gateway”'],
  ])('is matched whole in “%s”', { tags: 'guessing' }, async (said, expected) => {
    const { text } = await (await openArchive(HOSTS)).chat.say(said)

    expect(text).toContain(expected)
    expect(text).not.toContain('roughly')
  })
})

test('front matter is searched, names the owner and gives the link, also after an upload', {
  tags: 'guessing',
}, async () => {
  const text =
    '---\ntitle: Billing\naliases:\n  - moneybox\nowner: team-coin\nnotion_url: https://notion.example/b1\n---\nIt adds up.'
  const [folder, uploads] = [await openArchive({ 'a.md': text }), await openArchive({})]
  await uploads.chat.send({ say: 'import this', files: [{ name: 'a.md', text }] })

  for (const { chat } of [folder, uploads])
    expect((await chat.say('^who owns moneybox?')).text).toMatch(/It adds up.\s+Its owner is team-coin/)
  expect((await folder.chat.say('/nines search https://notion.example/b1')).text).toContain(
    'From Billing (https://notion.example/b1)',
  )
})

describe('a retired page', () => {
  test.each([
    ['archive/a.md', 'Keys', {}, 'archived'],
    ['a.md', '[Deprecated] Keys', {}, 'deprecated'],
    ['OBSOLETE-keys.md', 'Keys', {}, 'deprecated'],
    ['a.md', 'Keys', { status: 'Archived' }, 'archived'],
    ['a.md', 'Postmortem template', {}, 'template'],
    ['archive-orders.md', 'Archive old orders', { deprecated: 'false' }, undefined],
    ['launch-template.md', 'Update the launch template', {}, undefined],
    ['ssl-outdated.md', 'Remove deprecated APIs', {}, undefined],
  ])('is known by its path, title or front matter: %s, %s, %j', (path, title, frontMatter, expected) => {
    expect(retirementOf({ path, title, frontMatter })).toBe(expected)
  })

  test('ranks after a current one, and is labelled', async () => {
    const { chat } = await openArchive({
      'archive/rotate-keys.md': '# Rotate keys\n\nRotate keys by hand. Rotate keys yearly with a crank.',
      'vault.md': `# Vault\n\n${filler(5)}\n\n## Rotate keys\n\nAsk the vault.`,
    })

    expect(pathsIn(await chat.say('/nines search rotate keys'))).toEqual(['vault.md', 'archive/rotate-keys.md'])
    expect((await chat.say('/nines search crank')).text).toContain('Rotate keys (archived)')
  })
})

test("a document that 1.4 stored opens at its button's passage", async () => {
  const { chat, parts } = await openArchive({})
  const text = ['One', 'Two', 'Three']
    .map((name) => `## ${name}\n\n${filler(20)}\n\n${fenced(`run ${name}`)}`)
    .join('\n\n')
  await (await parts.store()).use(storedDocuments).save('W1', [documentRow({ text })])
  const page = await chat.send({ call: homeCall('read', { id: 'restore', part: '2' }) }, { workspace: 'W1' })

  expect(page.text.match(/run \w+/g)).toEqual(['run Two'])
  expect((await chat.press(page.tokenOf('Read on'), { workspace: 'W1' })).text.match(/run \w+/g)).toEqual([
    'run Three',
  ])
})

describe('dated postmortems', () => {
  const DATED = {
    ...FILES,
    'postmortems/2024-11-05-dns.md': '# Names fail\n\nA typo.',
    'postmortems/undated.md': '# Slow pages\n\n## Timeline\n\nAll day.',
    'runbooks/keys.md': '---\ndate: 2024-01-01\n---\n# Rotate keys\n\nAsk.',
    '2024-02-02-standup.md': '# Standup\n\nAll is well.',
  }

  test.each(['', '/slo set api 99.9 || '])(
    'are listed and counted by period, without runbooks and notes (%s)',
    { tags: 'guessing' },
    async (before) => {
      const { text } = await (await openArchive(DATED)).chat.say(`${before}which incidents did we have in 2024?`)

      expect(text).toMatch(
        /2 postmortems in 2024[^-]*- Names fail \(5 Nov 2024\)\n- Pods stay pending \(3 Jun 2024\)/,
      )
    },
  )

  test("aren't added to logged incidents, and a count says what it lacks", { tags: 'guessing' }, async () => {
    const { chat } = await openArchive(DATED)

    expect((await chat.say('how many incidents did we have in 2025?')).text).toContain(
      "I can't place 1 postmortem without a date",
    )
    expect((await chat.say('and in 2024?')).text).toContain('2 postmortems in 2024')
    expect((await chat.say('/slo set api 99.9 || /slo log api 2025-03-12 10m || ^/slo incidents 2025')).text).toMatch(
      /^1 incident logged[\s\S]*also have 1 postmortem in 2025, which I haven't counted/,
    )
  })

  test('name the last outage, unless a later one is logged', async () => {
    const { chat } = await openArchive(DATED)

    expect((await chat.say('what was our last outage?')).text).toContain('Checkout fails at peak (12 Mar 2025)')
    expect(
      (await chat.say('/slo set api 99.9 || /slo log api 2026-11-02 10m || ^what was our last outage?')).text,
    ).toContain('#1')
  })

  test("aren't listed for a guest, or for a question that goes by more than their dates", async () => {
    const { chat } = await openArchive(DATED)

    expect((await chat.say('/slo incidents 2024')).text).toContain('Names fail')
    expect((await chat.say('/slo incidents 2024', { isOutsider: true })).text).not.toContain('Names fail')
    expect((await chat.say('/slo incidents 2024 severity=SEV1')).text).not.toContain('Names fail')
  })
})
