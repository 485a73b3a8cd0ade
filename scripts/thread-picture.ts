// Draws the manual's pictures: a thread in Slack's look, from the blocks that the Slack adapter would send.

import { z } from 'zod'
import { render } from '../adapters/slack/render/render.ts'
import type { Reply } from '../src/core/reply.ts'

const run = z.object({
  type: z.literal('text'),
  text: z.string(),
  style: z.strictObject({ bold: z.boolean() }).optional(),
})
const section = z.object({ type: z.literal('rich_text_section'), elements: z.array(run) })
const list = z.object({ type: z.literal('rich_text_list'), elements: z.array(section) })
const labelled = z.object({ text: z.object({ text: z.string() }) })
/** A closed menu looks like a button with an arrow. */
const menu = z
  .object({ type: z.literal('static_select'), placeholder: z.object({ text: z.string() }) })
  .transform(({ placeholder }) => ({ text: { text: `${placeholder.text} ▾` } }))
/** The blocks that can be drawn. Any other throws, so the picture never shows less than Slack would. */
const drawable = z.discriminatedUnion('type', [
  z.object({ type: z.literal('rich_text'), elements: z.array(z.union([section, list])) }),
  labelled.extend({ type: z.literal('section'), accessory: labelled }),
  z.object({ type: z.literal('context'), elements: z.array(z.object({ text: z.string() })) }),
  z.object({
    type: z.literal('actions'),
    elements: z.array(z.union([labelled.extend({ type: z.literal('button') }), menu])),
  }),
])

const WIDTH = 764
const LEFT = 64
const LINE = 22
const BLOCK_GAP = 6
/** In characters, with room for a fallback font as wide as DejaVu Sans, because the reader's browser picks it. */
const LONGEST_LINE = 78

const escaped = (text: string): string => text.replace(/[&<>]/g, (one) => `&#${one.charCodeAt(0)};`)

/** The lines of a paragraph as SVG markup. */
function wrap(runs: readonly z.infer<typeof run>[]): string[] {
  const lines = ['']
  let length = 0
  for (const { text, style } of runs)
    for (const word of text.match(/\n|\S+ *| +/g) ?? []) {
      if (word === '\n' || length + word.length > LONGEST_LINE) {
        lines.push('')
        length = 0
      }
      if (word === '\n') continue
      lines[lines.length - 1] += style?.bold ? `<tspan font-weight="700">${escaped(word)}</tspan>` : escaped(word)
      length += word.length
    }
  // Some renderers drop a space at the edge of a tspan, so a bold phrase is one tspan.
  return lines.map((line) => line.replaceAll('</tspan><tspan font-weight="700">', ''))
}

function linesOf(part: z.infer<typeof section | typeof list>): string[] {
  if (part.type === 'rich_text_section') return wrap(part.elements)
  return part.elements.flatMap(({ elements }) => wrap([{ type: 'text', text: '• ' }, ...elements]))
}

export interface Said {
  readonly time: string
  readonly name: string
  readonly text: string
}

const COLOURS = ['#c2571a', '#4a5fc1', '#9c3d8f']

/** @param messages people's, and the bot's replies */
export function threadPicture(messages: readonly (Said | Reply)[]): string {
  const shapes: string[] = []
  let y = 44

  function line(markup: string): void {
    y += LINE
    shapes.push(`<text x="${LEFT}" y="${y}">${markup}</text>`)
  }
  function author(name: string, colour: string, time = ''): void {
    y += 8
    shapes.push(
      `<rect x="18" y="${y + 10}" width="36" height="36" rx="8" fill="${colour}"/>`,
      `<text x="36" y="${y + 34}" text-anchor="middle" font-size="18" font-weight="700" fill="#fff">${name[0]}</text>`,
    )
    line(
      `<tspan font-weight="700">${name}</tspan>${time && `<tspan dx="8" font-size="12" fill="#616061">${time}</tspan>`}`,
    )
  }
  function buttons(labels: readonly string[]): void {
    let x = LEFT
    for (const label of labels) {
      const width = label.length * 8 + 24
      if (x + width > WIDTH) {
        x = LEFT
        y += 36
      }
      shapes.push(
        `<rect x="${x}" y="${y + 12}" width="${width}" height="28" rx="6" fill="none" stroke="#bbb"/>`,
        `<text x="${x + width / 2}" y="${y + 31}" text-anchor="middle" font-size="13" font-weight="700">${escaped(label)}</text>`,
      )
      x += width + 8
    }
    y += 36
  }
  function answer(reply: Reply): void {
    author('Nines', '#1f6f5c')
    shapes.push(
      `<rect x="${LEFT + 52}" y="${y - 12}" width="28" height="14" rx="2" fill="#e8e8e8"/>`,
      `<text x="${LEFT + 66}" y="${y - 1}" text-anchor="middle" font-size="10" fill="#555">APP</text>`,
    )
    for (const block of z.array(drawable).parse(render(reply).flatMap(({ blocks }) => blocks))) {
      if (block.type === 'actions') buttons(block.elements.map(({ text }) => text.text))
      else if (block.type === 'context')
        for (const { text } of block.elements) line(`<tspan font-size="12" fill="#616061">${escaped(text)}</tspan>`)
      else if (block.type === 'section') {
        wrap([{ type: 'text', text: block.text.text }]).forEach(line)
        buttons([block.accessory.text.text])
      } else block.elements.flatMap(linesOf).forEach(line)
      y += BLOCK_GAP
    }
  }

  const names = [...new Set(messages.flatMap((message) => ('name' in message ? message.name : [])))]
  for (const message of messages) {
    if ('blocks' in message) {
      answer(message)
      continue
    }
    const { name, time, text } = message
    author(name, COLOURS[names.indexOf(name) % COLOURS.length] ?? '', time)
    for (const each of wrap([{ type: 'text', text }]))
      line(each.replace(/^@Nines/, '<tspan fill="#1264a3">$&</tspan>'))
  }
  const height = y + 22
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" font-family="Lato, Inter, Helvetica, Arial, sans-serif" font-size="15" fill="#1d1c1d" xml:space="preserve">
<title>Nines answers in a team's Slack thread</title>
<rect x="0.5" y="0.5" width="${WIDTH - 1}" height="${height - 1}" rx="10" fill="#fff" stroke="#ddd"/>
<text x="18" y="29"><tspan font-size="17" font-weight="700">Thread</tspan><tspan dx="10" font-size="13" fill="#616061">#payments</tspan></text>
<path d="M0 46H${WIDTH}" stroke="#ddd"/>
${shapes.join('\n')}
</svg>
`
}
