// The pictures in replies: charts (chart-svg.ts), a period's overview (overview.ts) and an outage's graph (outage-graph.ts).
// `await chartPng(block.chart)` draws any of them as SVG, and turns that into a PNG in a thread of its own.
//
// Drawing would block the event loop, and each picture's megabytes of pixels would make V8 collect the bot's whole heap to free them.

import { extname } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { MessageChannel, Worker } from 'node:worker_threads'
import type { ChartData } from '../reply.ts'
import { chartSvg } from './chart-svg.ts'
import type { Drawing, Drawn } from './chart-worker.ts'
import { graphSvg, type OutageGraph } from './outage-graph.ts'
import { type Overview, overviewSvg } from './overview.ts'

export type Drawable = ChartData | Overview | OutageGraph

/** A message can still be sent without its picture. */
export class DrawingError extends Error {}

let worker: Worker | undefined

/** Starts the thread that draws pictures. It neither keeps the process alive nor ends it by failing. */
function startWorker(): Worker {
  // Gives the new thread a `gc` function.
  setFlagsFromString('--expose-gc')
  // Compiled sources end in .js.
  const started = new Worker(new URL(`./chart-worker${extname(import.meta.url)}`, import.meta.url), { execArgv: [] })
  started.once('exit', () => {
    worker = undefined
  })
  // An unheard error would end the process. Each waiting chart fails when its port closes.
  started.on('error', () => {})
  // The port of a chart that is being drawn keeps the process alive.
  started.unref()
  return started
}

function svgOf(chart: Drawable): string {
  if ('days' in chart) return overviewSvg(chart)
  return 'spells' in chart ? graphSvg(chart) : chartSvg(chart)
}

/** Draws a picture as a PNG, in the drawing thread. The first call starts the thread, and so does the next one after it has failed. */
export function chartPng(chart: Drawable): Promise<Buffer> {
  const svg = svgOf(chart)
  const { port1, port2: port } = new MessageChannel()
  worker ??= startWorker()
  worker.postMessage({ svg, port } satisfies Drawing, [port])
  return new Promise((resolve, reject) => {
    port1.once('message', (drawn: Drawn) =>
      'png' in drawn ? resolve(Buffer.from(drawn.png)) : reject(new DrawingError(String(drawn.error))),
    )
    port1.once('close', () => reject(new DrawingError('the thread that draws charts has ended')))
  })
}
