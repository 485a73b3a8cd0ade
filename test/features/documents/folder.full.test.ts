// The folder of documents: its formats, its changes, its links and its limits.

import { readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { checkDocuments } from '../../../src/cli/doctor.ts'
import { openFolder } from '../../../src/features/documents/folder.ts'
import { parseDocument } from '../../../src/features/documents/parse.ts'
import { openChat } from '../../support/channel.ts'
import { openBot, remembering } from '../../support/world.ts'
import { FILES, folderWith, openArchive, readToken, writeFiles } from './archive.ts'

const sample = (name: string) => readFileSync(join(import.meta.dirname, name))

describe('a file', () => {
  test('is found in every format, and a broken one costs only itself', async () => {
    const good = {
      'a.mdx': 'Drain the zebra queue a.',
      'b.qmd': 'Drain the zebra queue b.',
      'c.html.md.erb': 'Drain the zebra queue c.',
      'd.rst': 'Queues\n======\n\nDrain the zebra queue.',
      'e.adoc': '= Queues\n\n----\ndrain zebra\n----',
      'f.HTML':
        '<title>Queues</title><p>giraffe</p><div id="main-content"><p>Drain <b>zebra</b></p><script>okapi</script></div>',
      'g.docx': sample('queue.docx'),
      'h.pdf': sample('queue.pdf'),
    }
    const broken = {
      'x.pdf': '%PDF-1.4 zebra',
      'y.docx': sample('queue.docx').subarray(0, 300),
      'z.md': sample('queue.docx'),
    }
    const { find, warnings, folder } = await openArchive({ ...good, ...broken, 'chart.png': 'zebra' })

    expect((await find('zebra')).sort()).toEqual(Object.keys(good))
    expect(await find('giraffe okapi')).toEqual([])
    await folder.scan()
    const skipped = [
      `I skipped "x.pdf", because it's damaged or has a password`,
      `I skipped "y.docx", because it's damaged or has a password`,
      `I skipped "z.md", because it isn't text in UTF-8`,
    ]
    expect(warnings.sort()).toEqual(skipped)
    expect((await checkDocuments(folder.config, false)).map(({ says }) => says).sort()).toEqual([
      'I left out 1 file of other formats (.png)',
      'I read 8 documents with 0.0 MB of text',
      ...skipped,
    ])
  })

  const CLEAN = '---\ntitle: Café outage\n---\nThe café was down.\n\n```\n# stop it\nkill -9 1\n```\n'
  test.each([
    ['UTF-16', Buffer.from(`\ufeff${CLEAN}`, 'utf16le')],
    ['UTF-16 BE', Buffer.from(`\ufeff${CLEAN}`, 'utf16le').swap16()],
    ['Windows-1252', Buffer.from(CLEAN, 'latin1')],
    ['CRLF with a BOM', Buffer.from(`\ufeff${CLEAN.replaceAll('\n', '\r\n')}`)],
    ['decomposed accents', Buffer.from(CLEAN.normalize('NFD'))],
  ])('in %s is read like a clean one', async (_, bytes) => {
    expect(await parseDocument('A.MD', bytes)).toEqual({
      title: 'Café outage',
      date: undefined,
      frontMatter: { title: 'Café outage' },
      text: 'The café was down.\n\n```\n# stop it\nkill -9 1\n```',
    })
  })

  test('is found in any script', async () => {
    const { find } = await openArchive({
      'ru.md': 'Закончилось место на диске',
      'zh.md': '数据库连接池耗尽导致故障',
      'ko.md': '인증서가 만료되었습니다',
      'hi.md': 'डिस्क भर गई',
      'fr.md': 'Le réseau est tombé',
    })
    const found = await Promise.all(['ДИСК', '连接池', '인증서', 'डिस्क', 'reseau'].map((words) => find(words)))

    expect(found).toEqual([['ru.md'], ['zh.md'], ['ko.md'], ['hi.md'], ['fr.md']])
  })

  test.each([
    [`Disk full ${'0a'.repeat(16)}.md`, 'no heading', 'Disk full', undefined],
    ['2023-06-06-dns.md', '## Summary\nx\n## Timeline\ny', '2023-06-06 dns', '2023-06-06'],
    [
      'a.md',
      '---\ntitle: Incident: DNS\ndate: 2024-01-05\n---\n# {{ page.title }}\nx',
      'Incident: DNS',
      '2024-01-05',
    ],
    ['tips.md', '```\n# not a title\n```\n**Date:** March 3rd, 2022', 'tips', '2022-03-03'],
    ['a.rst', 'DNS\n===\n\n:Date: 12 March 2025', 'DNS', '2025-03-12'],
    ['a.html', '<h1><a id="top"></a>DNS <a name="b">fails</a></h1><p>x', 'DNS fails', undefined],
    ['a.html', '<h1><a href="/dns">DNS</a><a href="#top">¶</a></h1><p>x', 'DNS', undefined],
    ['a.md', '# DNS\nDate: 03/04/2025', 'DNS', undefined],
  ])('%s has its title and its date', async (path, source, title, date) => {
    expect(await parseDocument(path, source)).toMatchObject({ title, date })
  })

  test("that is a PDF has no headings, so a script's comment isn't its title", async () => {
    const pdf = Buffer.from(
      sample('queue.pdf')
        .toString('latin1')
        .replace(/\(\w\w/, '(# '),
      'latin1',
    )

    expect(await parseDocument('queue.pdf', pdf)).toMatchObject({
      title: 'queue',
      text: expect.stringContaining('# '),
    })
  })

  test('loses the steps that are commented out, but no comment in its code', async () => {
    const code = '```\n<!-- pool -->\n```'

    expect((await parseDocument('a.md', `<!-- Old:\n\n~~~\nrm <dir>\n~~~\n-->\n\n${code}`)).text).toBe(code)
  })

  test('loses its inline images, and keeps its placeholders', async () => {
    const source = `Delete <pod-name> with max\\_age. ![][image1]\n\n[image1]: <data:image/png;base64,${'AAAA'.repeat(600_000)}>`

    expect((await parseDocument('a.md', source)).text).toBe('Delete <pod-name> with max_age.')
  })
})

describe('the folder', () => {
  test('stops being quoted where it has changed, also by an old button', async () => {
    const { dir, folder, chat, find } = await openArchive()
    const [cursors, volumes] = [await readToken(chat, 'Checkout'), await readToken(chat, 'Pods')]
    rmSync(join(dir, 'postmortems/2025-03-12-checkout.md'))
    writeFiles(dir, { 'postmortems/volumes.md': 'Now about llamas.' })
    await folder.scan()

    expect(await find('cursors scheduler')).toEqual([])
    expect((await chat.press(cursors)).text).toContain('That document is gone')
    expect((await chat.press(volumes)).text).toMatch(/has changed[\s\S]*llamas/)
  })

  test('is read again by itself within a minute', async () => {
    const { dir, folder, find } = await openArchive()
    vi.useFakeTimers({ toFake: ['setTimeout'] })
    await folder.scan()
    writeFiles(dir, { 'new.md': 'llamas' })
    vi.advanceTimersByTime(30_000).useRealTimers()

    await expect.poll(() => find('llamas'), { timeout: 15_000 }).toEqual(['new.md'])
  })

  test('may be a link that is swapped, but no link leads out of it or to a hidden file', async () => {
    const git = folderWith({
      '.one/a.md': 'llama one',
      '.two/b.md': 'llama two',
      '.two/.env.md': 'llama secret',
      'out.md': 'llama outside',
    })
    for (const [target, name] of Object.entries({
      '.one': 'current',
      '.two': 'next',
      '../out.md': '.two/out.md',
      '.env.md': '.two/env.md',
      '.': '.two/loop',
      '..': '.two/up',
      'b.md': '.two/same.md',
    }))
      symlinkSync(target, join(git, name))
    const { folder, find, chat, warnings } = await openArchive({}, { dir: join(git, 'current') })
    expect(await find('llama')).toEqual(['a.md'])

    renameSync(join(git, 'next'), join(git, 'current'))
    await folder.scan()
    expect(await find('llama')).toEqual(['b.md'])
    expect(warnings).toHaveLength(3)

    rmSync(join(git, 'current'))
    await folder.scan()
    expect((await chat.say('/nines search llama')).text).toContain("I can't open the folder")
  })

  test("says that it's still being read", { tags: 'guessing' }, async () => {
    const folder = openFolder((await openArchive()).folder.config)
    const chat = openChat({}, await openBot({ documents: remembering({ folder }).documents }))

    expect((await chat.say('MaxVolumeCount ring a bell?')).text).toContain("I'm still reading")
  })

  test('links to a file by its path', async () => {
    const { chat } = await openArchive({ 'on call/a#1.md': 'llama' }, { url: 'https://git.example.com/docs/' })

    expect((await chat.say('/nines search llama')).text).toContain('https://git.example.com/docs/on%20call/a%231.md')
  })

  test.each([
    [{ characters: 1000, bytes: 1e9 }, 'MB of text'],
    [{ characters: 1e9, bytes: 40_000 }, 'no more memory'],
  ])('says so past %o, and answers from the rest', async (most, why) => {
    const { chat, warnings } = await openArchive(FILES, {}, most)

    expect(warnings.join()).toContain(why)
    expect((await chat.say('/nines search namespace cursors primary')).text).toMatch(
      /closest:[\s\S]*only searched some/,
    )
  })

  test('is only for full members, in the trusted workspaces and channels', async () => {
    const { find, chat } = await openArchive(FILES, { workspaces: ['ours'], channels: ['C1'] })
    const ours = { workspace: 'ours' }
    const readOn = await readToken(chat, 'Checkout', ours)
    const yes = async () => true
    expect(await find('cursors', { ...ours, place: 'thread', channel: 'C1' })).toHaveLength(1)

    for (const who of [
      { workspace: 'theirs' },
      { place: 'C2' },
      { isOutsider: true as const },
      { isRestricted: yes },
      { isRestricted: () => Promise.reject(new Error('down')) },
    ]) {
      expect(await find('cursors', { ...ours, ...who })).toEqual([])
      expect((await chat.press(readOn, { ...ours, ...who })).text).toContain("can't be read here")
    }
  })
})
