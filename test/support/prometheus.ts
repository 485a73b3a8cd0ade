// Starts the installed Alertmanager, or Prometheus or VictoriaMetrics with backfilled samples, on a free loopback port and in a temporary folder. It scrapes nothing.

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { tied } from './children.ts'

const isInstalled = (name: string): boolean =>
  (process.env.PATH ?? '').split(delimiter).some((folder) => existsSync(join(folder, name)))

export const hasPrometheus = ['prometheus', 'promtool'].every(isInstalled)
export const hasAlertmanager = isInstalled('prometheus-alertmanager')
export const hasVictoriaMetrics = isInstalled('victoria-metrics')
export const NO_PROMETHEUS = "Prometheus isn't installed (no prometheus and promtool on the PATH)."

export interface PrometheusServer {
  readonly url: string
  stop(): Promise<void>
}

/** @param batches lines of OpenMetrics, "series value seconds". The times of two batches mustn't overlap. */
export async function startPrometheus(
  batches: Iterable<string>,
  rules: readonly object[] = [],
): Promise<PrometheusServer> {
  const cwd = mkdtempSync(join(tmpdir(), 'nines-prometheus-'))
  for (const lines of batches) {
    writeFileSync(join(cwd, 'samples'), `${lines}\n# EOF\n`)
    // promtool reads the whole file again for every block, so blocks are as long as possible.
    await promisify(execFile)(
      'promtool',
      ['tsdb', 'create-blocks-from', 'openmetrics', '--max-block-duration=5000h', 'samples', 'data'],
      { cwd },
    )
  }
  writeFileSync(join(cwd, 'rules.yml'), JSON.stringify({ groups: [{ name: 'slos', interval: '1y', rules }] }))
  writeFileSync(join(cwd, 'prometheus.yml'), 'rule_files: [rules.yml]\n')
  const flags = [
    '--config.file=prometheus.yml',
    '--storage.tsdb.path=data',
    '--storage.tsdb.retention.time=50y',
    '--web.listen-address=127.0.0.1:0',
  ]
  const server = tied(spawn('prometheus', flags, { cwd, stdio: ['ignore', 'ignore', 'pipe'] }))
  const exited = once(server, 'exit')
  const address = await new Promise<string>((resolve, reject) => {
    let log = ''
    createInterface(server.stderr).on('line', (line) => {
      log += `${line}\n`
      const found = /address=(127\.0\.0\.1:[1-9]\d*)/.exec(log)?.[1]
      if (found && log.includes('Server is ready')) resolve(found)
    })
    exited.then(() => reject(new Error(`Prometheus didn't start:\n${log}`)), reject)
  })
  return {
    url: `http://${address}`,
    async stop() {
      server.kill('SIGKILL')
      await exited
      rmSync(cwd, { recursive: true, force: true })
    },
  }
}

/** For a server that doesn't say which port it got if it's given none. */
export async function spareAddress(): Promise<string> {
  const spare = createServer()
  await once(spare.listen(0, '127.0.0.1'), 'listening')
  const address = `127.0.0.1:${(spare.address() as AddressInfo).port}`
  await once(spare.close(), 'close')
  return address
}

/** It's one node, which listens for no cluster. */
export async function startAlertmanager(config: object): Promise<PrometheusServer> {
  const cwd = mkdtempSync(join(tmpdir(), 'nines-alertmanager-'))
  writeFileSync(join(cwd, 'config.yml'), JSON.stringify(config))
  const address = await spareAddress()
  const flags = [
    '--config.file=config.yml',
    '--storage.path=data',
    '--cluster.listen-address=',
    `--web.listen-address=${address}`,
  ]
  const server = tied(spawn('prometheus-alertmanager', flags, { cwd, stdio: 'ignore' }))
  const exited = once(server, 'exit')
  const url = `http://${address}`
  while (!(await fetch(`${url}/-/ready`).catch(() => undefined))?.ok) {
    if (server.exitCode !== null) throw new Error("Alertmanager didn't start.")
    await sleep(100)
  }
  return {
    url,
    async stop() {
      server.kill('SIGKILL')
      await exited
      rmSync(cwd, { recursive: true, force: true })
    },
  }
}

/** @param lines "series value seconds" */
export async function startVictoriaMetrics(lines: string): Promise<PrometheusServer> {
  const cwd = mkdtempSync(join(tmpdir(), 'nines-victoria-'))
  const address = await spareAddress()
  const flags = ['-storageDataPath=data', '-retentionPeriod=50y', `-httpListenAddr=${address}`]
  const server = tied(spawn('victoria-metrics', flags, { cwd, stdio: 'ignore' }))
  const exited = once(server, 'exit')
  const url = `http://${address}`
  async function until(isReady: () => Promise<boolean>): Promise<void> {
    while (!(await isReady().catch(() => false))) {
      if (server.exitCode !== null) throw new Error("VictoriaMetrics didn't start.")
      await sleep(100)
    }
  }
  await until(async () => (await fetch(`${url}/health`)).ok)
  const body = lines.replace(/\S+$/gm, (seconds) => String(Math.round(1000 * Number(seconds))))
  await fetch(`${url}/api/v1/import/prometheus`, { method: 'POST', body })
  // Samples can only be found a moment after they were taken in.
  await until(async () => {
    await fetch(`${url}/internal/force_flush`)
    const found = await fetch(`${url}/api/v1/export/csv?format=__value__&start=1&match[]={__name__!=""}`)
    return (await found.text()).trim().split('\n').length >= lines.split('\n').length
  })
  return {
    url,
    async stop() {
      server.kill('SIGKILL')
      await exited
      rmSync(cwd, { recursive: true, force: true })
    },
  }
}
