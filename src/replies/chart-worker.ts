// The thread that draws charts: SVG to pixels by resvg, with a font of our own, since without one every label would vanish.
//
// resvg's own PNG encoder takes 13 ms a chart. Our few flat colours need no filters, so zlib packs the pixels as they are, in a third
// of the time. The format is at https://www.w3.org/TR/png-3/.

import { fileURLToPath } from 'node:url'
import { type MessagePort, parentPort } from 'node:worker_threads'
import { crc32, deflateSync } from 'node:zlib'

export interface Drawing {
  readonly svg: string
  /** Gets the one answer. */
  readonly port: MessagePort
}
export type Drawn = { readonly png: Uint8Array } | { readonly error: unknown }

const FONTS = ['400Regular/Inter_400Regular.ttf', '600SemiBold/Inter_600SemiBold.ttf'].map((file) =>
  fileURLToPath(import.meta.resolve(`@expo-google-fonts/inter/${file}`)),
)

/** A PNG that is 1,080 pixels wide, like most phones. The time to draw it grows with its area. */
async function draw(svg: string): Promise<Buffer> {
  // Loaded here, so that a machine without its binary gets that error for each chart.
  const { Resvg } = await import('@resvg/resvg-js')
  const { pixels, width, height } = new Resvg(svg, {
    font: { loadSystemFonts: false, fontFiles: FONTS, defaultFontFamily: 'Inter' },
    fitTo: { mode: 'zoom', value: 1.5 },
  }).render()
  return encodePng(pixels, width, height)
}

const SIGNATURE = Buffer.from('89504e470d0a1a0a', 'hex')
/** Eight bits for each of red, green, blue and alpha, and no interlacing. */
const RGBA = Buffer.from([8, 6, 0, 0, 0])

/** Reused, since all charts have one size. Each row starts with the number of its filter, which stays 0. */
let rows = Buffer.alloc(0)

function encodePng(pixels: Buffer, width: number, height: number): Buffer {
  const length = 4 * width
  if (rows.length !== (length + 1) * height) rows = Buffer.alloc((length + 1) * height)
  for (let row = 0; row < height; row++) pixels.copy(rows, (length + 1) * row + 1, length * row, length * (row + 1))
  return Buffer.concat([
    SIGNATURE,
    chunk('IHDR', uint32(width), uint32(height), RGBA),
    chunk('IDAT', deflateSync(rows, { level: 1 })),
    chunk('IEND'),
  ])
}

function chunk(type: string, ...data: readonly Buffer[]): Buffer {
  const body = Buffer.concat([Buffer.from(type), ...data])
  return Buffer.concat([uint32(body.length - type.length), body, uint32(crc32(body))])
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(value)
  return bytes
}

parentPort?.on('message', async ({ svg, port }: Drawing) => {
  const drawn: Drawn = await draw(svg).then(
    (png) => ({ png }),
    (error: unknown) => ({ error }),
  )
  port.postMessage(drawn)
  port.close()
  // resvg frees a picture only when it's collected, and V8 would let 130 MB of them pile up. This small heap takes 3 ms.
  globalThis.gc?.()
})
