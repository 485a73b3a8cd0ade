// Whatever the format, a command is shown as a reader of the page would copy it, with its labels and the numbers of its steps.

import * as fc from 'fast-check'
import JSZip from 'jszip'
import { describe, expect, test } from 'vitest'
import { plainBlock } from '../../../src/core/replies/plain-text.ts'
import { outlineOf } from '../../../src/features/documents/outline.ts'
import { parseDocument } from '../../../src/features/documents/parse.ts'
import { excerptBlocks } from '../../../src/features/documents/quote.ts'
import { openArchive } from './archive.ts'

/** All of a file as a reply shows it. Code stands between « and ». */
async function shown(path: string, source: string | Uint8Array) {
  const document = {
    id: 'a',
    digest: 'a',
    path,
    link: `https://git.example.com/ops/${path}`,
    ...(await parseDocument(path, source)),
  }
  const blocks = excerptBlocks(outlineOf(document), document)
  return blocks.map((block) => (block.kind === 'code' ? `«${block.text}»` : plainBlock(block))).join('\n')
}

const RUN = '```\nwipe\n```'

describe('Markdown', () => {
  test.each([
    ['Docusaurus', `:::danger[No way back]\n\nAsk first.\n\n${RUN}\n\n:::`],
    ['MkDocs', '!!! danger "No way back"\n\n    Ask first.\n\n    ```\n    wipe\n    ```'],
    ['MyST', `\`\`\`{danger} No way back\n:class: big\nAsk first.\n\`\`\`\n${RUN}`],
    ['Quarto', `::: {.callout-danger}\n## No way back\nAsk first.\n:::\n${RUN}`],
    ['GitHub', `> [!DANGER]\n> No way back\n> Ask first.\n\n${RUN}`],
    ['GitBook', `{% hint style="danger" %}\nNo way back\nAsk first.\n{% endhint %}\n${RUN}`],
    ['Hugo', `{{% alert title="No way back" color="danger" %}}\nAsk first.\n{{% /alert %}}\n${RUN}`],
    [
      'MDX',
      `import Callout from '@site/Callout'\n\n<Callout type="danger" title="No way back">\n    Ask first.\n</Callout>\n${RUN}`,
    ],
  ])('keeps the label of a box of %s', async (_, source) => {
    expect(await shown('a.md', source)).toMatch(/^Danger:\sNo way back\sAsk first.\n«wipe»$/)
  })

  test.each([
    ['MkDocs', '=== "Live"\n\n    ```\n    wipe a\n    ```\n\n=== "Test"\n\n    ```\n    wipe b\n    ```'],
    [
      'MDX',
      '<Tabs>\n<TabItem value="l" label="Live">\n\n```\nwipe a\n```\n\n</TabItem>\n<TabItem value="t" label="Test">\n\n```\nwipe b\n```\n\n</TabItem>\n</Tabs>',
    ],
    [
      'Hugo',
      '{{< tabs >}}\n{{< tab "Live" >}}\n```\nwipe a\n```\n{{< /tab >}}\n{{< tab name="Test" >}}\n```\nwipe b\n```\n{{< /tab >}}\n{{< /tabs >}}',
    ],
  ])('keeps the labels of the tabs of %s', async (_, source) => {
    expect(await shown('a.md', `# Wipe the disk\n\n${source}`)).toBe('Live\n«wipe a»\nTest\n«wipe b»')
  })

  test.each([
    [
      '1. Stop.\n1. Run:\n\n       wipe\n\n    Then wait.\n1. Start.',
      '1. Stop.\n2. Run:\n«wipe»\nThen wait.\n3. Start.',
    ],
    ['Add:\n\n```yaml\n  - name: a\n    port: 1\n```', 'Add:\n«  - name: a\n    port: 1»'],
    ['Add:\n\n    - name: a\n      port: 1', 'Add:\n«- name: a\n  port: 1»'],
    [
      'rm logs/*/old/* and __init__, but **not** _this_ or \\*that\\*',
      'rm logs/*/old/* and __init__, but not this or *that*',
    ],
    [
      '<div class="a">Press <kbd>F5</kbd>&nbsp;on <pod-name> &amp; DROP <table></div>',
      'Press F5\u00a0on <pod-name> & DROP <table>',
    ],
    ['~~Wipe it.~~ Ask.', '(struck out: Wipe it.) Ask.'],
    [
      'See [the graph] and [this](b.md).\n\n[the graph]: https://a.example/g',
      'See the graph (https://a.example/g) and this (https://git.example.com/ops/b.md).',
    ],
    ['| Task | Run |\n|-|-|\n| Count | `ls \\| wc`<br>`date` |', 'Task: Count\nRun:\nls | wc\ndate'],
    ['| Host | Zone |\n|-|-|\n| a | |\n| b | west |', 'Host | Zone\na | –\nb | west'],
    ['<pre>\nsort &lt; a\n  done\n</pre>', '«sort < a\n  done»'],
    ['Then:\n\n{% include steps.md %}', 'Then:\n\n(A part of this page is in another file: steps.md.)'],
    ['{% comment %}\n```\nwipe\n```\n{% endcomment %}\nAsk.', 'Ask.'],
    [
      '````\n:::danger\n```\n<!-- a -->\n````',
      '(A block of code with 3 lines is in code-1.txt.)\n:::danger\n```\n<!-- a -->',
    ],
  ])('shows %j as its reader sees it', async (source, expected) => {
    expect(await shown('a.md', source)).toBe(expected)
  })
})

describe('other formats', () => {
  test.each([
    [
      'Pygments',
      '<table class="highlighttable"><tr><td class="linenos"><pre>1\n2</pre><td class="code"><pre>a &gt; b\n  c</pre></table>',
    ],
    [
      'Chroma',
      '<pre class="line-numbers"><code><span class="line"><span class="ln">1</span>a &gt; b\n</span><span class="line"><span class="ln">2</span>  c</span></code></pre>',
    ],
    [
      'Prism',
      '<pre><code><div class="token-line">a &gt; b<br></div><div class="token-line">  c</div></code><button>Copy</button></pre>',
    ],
    [
      'GitHub',
      '<table><tr><td class="blob-num">1<td class="blob-code">a &gt; b<tr><td class="blob-num">2<td class="blob-code">  c</table>',
    ],
    [
      'Confluence',
      '<ac:structured-macro ac:name="code"><ac:parameter ac:name="language">bash</ac:parameter><ac:plain-text-body><![CDATA[a > b\n  c]]></ac:plain-text-body></ac:structured-macro>',
    ],
  ])('the code of %s has all of its text, and no line numbers', async (_, source) => {
    expect(await shown('a.html', source)).toBe('«a > b\n  c»')
  })

  test.each([
    [
      'a.html',
      '<table><tr><th>Task<th>Run<tr><td>Clear<td><p>rm -rf a</p><p><code>b | c<br>d</code></p></table>',
      'Task: Clear\nRun:\nrm -rf a\nb | c\nd',
    ],
    ['a.html', '<table><tr><th>Zone<th>Run<tr><td>Live<td><pre>a\n b</pre></table>', 'Zone: Live\n\nRun:\n«a\n b»'],
    [
      'a.html',
      '<div class="confluence-information-macro-warning"><p>Ask.</p></div><ol start="3"><li>echo `date` *a* \\.</ol>',
      'Warning:\nAsk.\n3. echo `date` *a* \\.',
    ],
    ['a.html', '<p>Run</p><p># reboot</p>', 'Run\n\n# reboot'],
    [
      'a.html',
      '<p>Pick one.<ul><li role="tab">Live<li role="tab">Test</ul><div role="tabpanel"><pre>a</pre></div><div role="tabpanel" hidden><pre>b</pre></div>',
      'Pick one.\n\nLive\n«a»\nTest\n«b»',
    ],
    [
      'a.adoc',
      ':ns: shop\n\nWARNING: Ask.\n\n// wipe\n\n[source,sh]\n----\nstop \\ <1>\n  now # <2>\n----\n<1> Slow.\n<2> Safe.\n\nIn {ns}, run `sh -- ls`.',
      'Warning\nAsk.\n«stop \\\n  now»\n1. Slow.\n2. Safe.\n\nIn shop, run sh -- ls.',
    ],
    ['a.adoc', 'include::secret.adoc[]', '(A part of this page is in another file: secret.adoc.)'],
    [
      'a.txt',
      'As root:\n\n# rm /tmp/*a* \\\n  /b\n\nThen echo `date` **b**',
      'As root:\n«# rm /tmp/*a* \\\n  /b»\nThen echo `date` **b**',
    ],
    [
      'a.rst',
      '.. warning:: Ask.\n\n.. code-block:: sh\n   :linenos:\n\n   a\n     b\n\nThen ``c``::\n\n  d',
      'Warning: Ask.\n«a\n  b»\nThen c:\n«d»',
    ],
  ])('%s shows %j as its reader sees it', async (path, source, expected) => {
    expect(await shown(path, source)).toBe(expected)
  })

  test("Word's steps keep their numbers around code, and a new list starts again", async () => {
    const xml = (name: string, body: string) =>
      `<w:${name} xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">${body}</w:${name}>`
    const step = (list: number, words: string) =>
      `<w:p><w:pPr><w:numPr><w:ilvl w:val="0"/><w:numId w:val="${list}"/></w:numPr></w:pPr><w:r><w:t>${words}</w:t></w:r></w:p>`
    const code = (line: string) =>
      `<w:p><w:r><w:rPr><w:rFonts w:ascii="Courier New"/></w:rPr><w:t xml:space="preserve">${line}</w:t></w:r></w:p>`
    const level = '<w:lvl w:ilvl="0"><w:start w:val="1"/><w:numFmt w:val="decimal"/><w:lvlText w:val="%1."/></w:lvl>'
    const list = (id: number, more = '') => `<w:num w:numId="${id}"><w:abstractNumId w:val="0"/>${more}</w:num>`
    const restart = '<w:lvlOverride w:ilvl="0"><w:startOverride w:val="1"/></w:lvlOverride>'
    const zip = new JSZip()
      .file(
        'word/document.xml',
        xml(
          'document',
          `<w:body>${step(1, 'Add:')}${code('a:')}${code('  b: 1')}${step(1, 'Load.')}${step(2, 'Undo.')}</w:body>`,
        ),
      )
      .file(
        'word/numbering.xml',
        xml('numbering', `<w:abstractNum w:abstractNumId="0">${level}</w:abstractNum>${list(1)}${list(2, restart)}`),
      )

    expect(await shown('a.docx', await zip.generateAsync({ type: 'uint8array' }))).toBe(
      '1. Add:\n«a:\n  b: 1»\n2. Load.\n1. Undo.',
    )
  })

  test("a PDF whose font can't be decoded says that text is missing", async () => {
    const content = 'BT /A 12 Tf 20 100 Td (Feed the llama) Tj /B 12 Tf <65E5672C> Tj ET'
    const cid =
      '/Type/Font/Subtype/CIDFontType0/BaseFont/HeiseiMin-W3/CIDSystemInfo<</Registry(Adobe)/Ordering(Japan1)/Supplement 2>>/FontDescriptor<</Type/FontDescriptor/FontName/HeiseiMin-W3/Flags 6>>'
    const objects = [
      '<</Type/Catalog/Pages 2 0 R>>',
      '<</Type/Pages/Kids[3 0 R]/Count 1>>',
      '<</Type/Page/Parent 2 0 R/MediaBox[0 0 300 200]/Contents 4 0 R/Resources<</Font<</A 5 0 R/B 6 0 R>>>>>>',
      `<</Length ${content.length}>>\nstream\n${content}\nendstream`,
      '<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>',
      `<</Type/Font/Subtype/Type0/BaseFont/HeiseiMin-W3/Encoding/UniJIS-UCS2-H/DescendantFonts[<<${cid}>>]>>`,
    ]
    const pdf = `%PDF-1.4\n${objects.map((each, at) => `${at + 1} 0 obj\n${each}\nendobj\n`).join('')}trailer\n<</Root 1 0 R>>\n%%EOF`
    const { chat, warnings } = await openArchive({ 'a.pdf': pdf })

    expect((await chat.say('/nines search llama')).text).toMatch(/Feed the llama[\s\S]*text is missing/)
    expect((await chat.say('/nines search 日本')).text).toContain("I couldn't read some files")
    expect(warnings.join()).toContain("can't decode one of its fonts")
  })
})

describe('a page keeps its meaning', () => {
  test.each([
    [
      'a.html',
      '<ol><li><span style="text-decoration: line-through;">Wipe it</span></li></ol>',
      '1. (struck out: Wipe it)',
    ],
    [
      'a.html',
      '<ol><li style="TEXT-DECORATION:LINE-THROUGH">Wipe</li><li>Go</li></ol>',
      '1. (struck out: Wipe)\n2. Go',
    ],
    [
      'a.html',
      '<style>.c1{color:red}.c2{text-decoration:line-through}</style><p><i class="c2">Wipe</i> <i class="c1">Go</i>',
      '(struck out: Wipe) Go',
    ],
    ['a.html', '<del><p>Run</p><pre>wipe</pre></del>', '(struck out: Run)\n«(struck out: wipe)»'],
    [
      'a.html',
      '<pre>rm <s>-rf</s> a</pre><p><code>rm <s>-f</s></code>',
      '«rm (struck out: -rf) a»\nrm (struck out: -f)',
    ],
    [
      'a.md',
      'Do <span style="text-decoration: line-through">`wipe` <b>all</b></span>, ~~run `x`~~',
      'Do (struck out: wipe all), (struck out: run x)',
    ],
    ['a.adoc', '[.line-through]#Run `wipe`# Go', '(struck out: Run wipe) Go'],
    ['a.html', '<p>10<sup>6</sup>, 2<sup>n+1</sup>, the 1<sup>st</sup>', '10^6, 2^(n+1), the 1st'],
    ['a.md', 'Set 10<sup>6</sup>', 'Set 10^6'],
    [
      'a.html',
      '<ul><li><input type="checkbox" checked> Stop<li><input type="checkbox">Go</ul>',
      '• [x] Stop\n• [ ] Go',
    ],
    ['a.html', '<ul class="inline-task-list"><li class="checked">Stop<li>Go</ul>', '• [x] Stop\n• [ ] Go'],
    [
      'a.html',
      '<ac:task-list><ac:task><ac:task-status>complete</ac:task-status><ac:task-body>Stop</ac:task-body></ac:task><ac:task><ac:task-status>incomplete</ac:task-status><ac:task-body>Go</ac:task-body></ac:task></ac:task-list>',
      '• [x] Stop\n• [ ] Go',
    ],
    [
      'a.html',
      '<table><tr><th>On<th>Run<tr><td rowspan="2">live<td><pre>a</pre><tr><td><pre>b</pre></table>',
      'On: live\n\nRun:\n«a»\nOn: live\n\nRun:\n«b»',
    ],
    [
      'a.html',
      '<p>From <time datetime="2026-03-01" /> to <time datetime="2026-03-02">2 March</time>.',
      'From 2026-03-01 to 2 March.',
    ],
    ['a.html', '<p>See <ac:link><ri:page ri:content-title="Failover" /></ac:link> first.', 'See Failover first.'],
    [
      'a.html',
      '<p>See <ac:link><ri:page ri:content-title="Failover" /><ac:plain-text-link-body><![CDATA[this]]></ac:plain-text-link-body></ac:link> first.',
      'See this (Failover) first.',
    ],
    ['a.html', '<a id="main-content"></a><p>Go', 'Go'],
    ['a.html', '<base href="/"><p>See <a href="b.html">more</a>', 'See more'],
    [
      'a.adoc',
      ':ns: shop\n\nRun `get -n {ns} {backend}` or `+a_*b*_{ns}+`.',
      'Run get -n shop {backend} or a_*b*_{ns}.',
    ],
    ['a.adoc', 'Run `rm /var/*/a\n/var/*/b`.', 'Run rm /var/*/a /var/*/b.'],
    [
      'a.adoc',
      '----\nstop\ninclude::wipe.sh[tag=a]\n----',
      '«stop\n(A part of this page is in another file: wipe.sh.)»',
    ],
  ])('%s: %s', async (path, source, expected) => expect(await shown(path, source)).toBe(expected))

  test.each([
    ['a.adoc', '---\nstatus: deprecated\n---\n= Wipe\n:owner: Mia\n\nGo.'],
    ['a.md', '---\n# settings\nstatus: deprecated\nowner: Mia\n---\n# Wipe\n\nGo.'],
    ['a.md', '<!-- generated -->\n---\nstatus: deprecated\nowner: Mia\n---\n# Wipe\n\nGo.'],
  ])('the front matter of %s: %j', async (path, source) => {
    expect(await parseDocument(path, source)).toMatchObject({
      title: 'Wipe',
      frontMatter: { status: 'deprecated', owner: 'Mia' },
    })
  })

  const escaped = (code: string): string => code.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
  const pieces = [
    ...'*_~^#+\\|<>&"\'[]()$%=/;!',
    ...'a,b c, -- ,->,...,(C),{x},{sp},**,__,~~,<b>,</b>,&lt;,{{ a }},{% a %},<<a>>,a@b.io,http://a.io'.split(','),
  ]
  const commands = fc
    .array(fc.constantFrom(...pieces), { maxLength: 10 })
    .map((each) => `run ${each.join('')}`.replace(/ +/g, ' ').trim())

  test.each<[string, (code: string) => string]>([
    ['a.md', (code) => `Try \`${code}\` or \`${code}\` now.\n\n\`\`\`\n${code}\n\`\`\``],
    ['a.txt', (code) => `Try ${code} or ${code} now.\n\n\`\`\`\n${code}\n\`\`\``],
    ['a.rst', (code) => `Try \`\`${code}\`\` or \`\`${code}\`\` now.\n\n.. code-block:: sh\n\n   ${code}`],
    ['a.adoc', (code) => `Try \`${code}\` or \`${code}\` now.\n\n----\n${code}\n----`],
    [
      'a.html',
      (code) =>
        `<p>Try <code>${escaped(code)}</code> or <tt>${escaped(code)}</tt> now.</p><pre>${escaped(code)}</pre>`,
    ],
  ])('any code comes out of %s as it went in', (path, page) =>
    fc.assert(
      fc.property(commands, async (code) => {
        expect(await shown(path, page(code))).toBe(`Try ${code} or ${code} now.\n«${code}»`)
      }),
      { numRuns: 300 },
    ),
  )
})
