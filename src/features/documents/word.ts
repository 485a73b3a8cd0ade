// Converts a Word document to HTML that has its code and the numbers of its steps. Only the converter's process loads it.

import JSZip from 'jszip'
import mammoth from 'mammoth'

/** The part of mammoth's document model that matters here. */
interface WordNode {
  readonly type: string
  readonly children?: readonly WordNode[]
  readonly styleName?: string | null
  readonly styleId?: string | null
  readonly font?: string | null
  readonly numbering?: { readonly isOrdered: boolean } | null
}

const CODE_STYLES = ['code', 'preformatted', 'verbatim', 'macro text', 'terminal', 'console']
const CODE_FONTS = ['courier', 'consolas', 'mono', 'menlo', 'monaco', 'code', 'console']

const isCode = ({ styleName, font }: WordNode): boolean =>
  CODE_STYLES.some((style) => styleName?.toLowerCase().includes(style)) ||
  CODE_FONTS.some((name) => font?.toLowerCase().includes(name))

/** Word has no element for code, so people give it a style or a font. */
function withCodeMarked(node: WordNode): WordNode {
  if (node.type === 'run') return isCode(node) ? { ...node, styleName: 'Inline Code' } : node
  if (!node.children) return node
  const runs = node.children.filter(({ type }) => type === 'run')
  if (node.type === 'paragraph' && (isCode(node) || (runs.length > 0 && runs.every(isCode))))
    return { ...node, styleName: 'Source Code', styleId: null, numbering: null }
  // Its number is in its text by now.
  const numbering = node.numbering?.isOrdered ? null : (node.numbering ?? null)
  return { ...node, numbering, children: node.children.map(withCodeMarked) }
}

/** The elements of this name. None of those that are asked for holds another of its kind. */
const elements = (xml: string, name: string): string[] =>
  xml
    .split(new RegExp(`<w:${name}(?=[ >])`))
    .slice(1)
    .map((rest) => rest.split(`</w:${name}>`, 1)[0] ?? '')

const attribute = (xml: string, name: string): string | undefined => new RegExp(`w:${name}="([^"]*)"`).exec(xml)?.[1]
const settingOf = (xml: string, name: string): string | undefined => attribute(xml, `${name} w:val`)

const byAttribute = (xml: string, name: string, key: string): Map<string | undefined, string> =>
  new Map(elements(xml, name).map((element) => [attribute(element, key), element]))

function numberText(count: number, format = ''): string {
  const letter = String.fromCharCode(97 + ((count - 1) % 26))
  if (format === 'lowerLetter') return letter
  return format === 'upperLetter' ? letter.toUpperCase() : String(count)
}

/** Writes each paragraph's number into its text. Mammoth starts again at 1 after anything that stands between two steps. */
function withNumbersWritten(body: string, numbering: string, styles: string): string {
  const lists = byAttribute(numbering, 'num', 'numId')
  const definitions = byAttribute(numbering, 'abstractNum', 'abstractNumId')
  const stylesById = byAttribute(styles, 'style', 'styleId')
  const counters = new Map<string, number[]>()
  const started = new Set<string>()
  function nextNumberXml(properties: string): string {
    const withStyle = properties + (stylesById.get(settingOf(properties, 'pStyle')) ?? '')
    const list = lists.get(settingOf(withStyle, 'numId')) ?? ''
    const definition = definitions.get(settingOf(list, 'abstractNumId')) ?? ''
    const levels = elements(definition, 'lvl')
    const depth = Number(settingOf(withStyle, 'ilvl') ?? 0)
    const level = levels[depth]
    if (!level || ['bullet', 'none'].includes(settingOf(level, 'numFmt') ?? '')) return ''
    // Lists of one definition go on counting, unless one says where it starts.
    const restart = started.has(list) ? undefined : settingOf(list, 'startOverride')
    started.add(list)
    // Dropping the deeper levels' counts makes them start again under each new item.
    const counts = (counters.get(definition) ?? []).slice(0, depth + 1)
    const previous = counts[depth] ?? Number(settingOf(level, 'start') ?? 1) - 1
    counts[depth] = Number(restart ?? previous + 1)
    counters.set(definition, counts)
    const label = (settingOf(level, 'lvlText') ?? `%${depth + 1}.`).replace(/%(\d)/g, (_, place) =>
      numberText(counts[place - 1] ?? 1, settingOf(levels[place - 1] ?? '', 'numFmt')),
    )
    return `<w:r><w:t xml:space="preserve">${label} </w:t></w:r>`
  }
  const parts = body.split('</w:pPr>')
  const last = parts.pop()
  return (
    parts.map((part) => `${part}</w:pPr>${nextNumberXml(part.slice(part.lastIndexOf('<w:pPr>')))}`).join('') + last
  )
}

const STYLE_MAP = [
  "p[style-name='Title'] => h1:fresh",
  "p[style-name='Source Code'] => pre:separator('\\n')",
  "r[style-name='Inline Code'] => code",
]

export async function docxToHtml(file: Buffer): Promise<string> {
  const zip = await JSZip.loadAsync(file)
  const read = async (name: string): Promise<string> => (await zip.file(`word/${name}.xml`)?.async('string')) ?? ''
  const body = await read('document')
  const numbering = await read('numbering')
  if (body && numbering) zip.file('word/document.xml', withNumbersWritten(body, numbering, await read('styles')))
  const buffer = await zip.generateAsync({ type: 'nodebuffer' })
  const convertImage = mammoth.images.imgElement(async () => ({ src: '' }))
  const options = { convertImage, styleMap: STYLE_MAP, transformDocument: withCodeMarked }
  return (await mammoth.convertToHtml({ buffer }, options)).value
}
