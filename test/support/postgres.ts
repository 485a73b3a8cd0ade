// Starts the installed PostgreSQL for tests, on a free loopback port and in a temporary folder.
//
// PostgreSQL refuses to run as root, so root's tests run it as another user.

import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { chmodSync, chownSync, existsSync, globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import pg from 'pg'
import { tied } from './children.ts'

function* binFolders(): Generator<string> {
  yield* (process.env.PATH ?? '').split(delimiter)
  yield spawnSync('pg_config', ['--bindir'], { encoding: 'utf8' }).stdout?.trim() ?? ''
  // Debian keeps the server's programs off the PATH.
  yield* globSync('/usr/lib/postgresql/*/bin').sort().reverse()
}

const BIN = binFolders().find((folder) => ['initdb', 'postgres'].every((name) => existsSync(join(folder, name))))
export const hasPostgres = BIN !== undefined
export const NO_POSTGRES = "PostgreSQL isn't installed (no initdb on the PATH)."

export interface PostgresServer {
  /** Makes a place without tables, and resolves to the URL that leads there. A schema of its own: a database takes long. */
  fresh(): Promise<string>
  /** Stops at once, as a crash would, and keeps the data: for what happens when the database goes away. */
  crash(): Promise<void>
  start(): Promise<void>
  stop(): Promise<void>
}

interface User {
  readonly uid?: number
  readonly gid?: number
}

export interface PostgresOptions {
  /** Whether commits outlive a crash of the machine, not only of the server. Only measurements want that. */
  readonly durable?: boolean
}

export async function startPostgres({ durable = false }: PostgresOptions = {}): Promise<PostgresServer> {
  if (BIN === undefined) throw new Error(NO_POSTGRES)
  const folder = mkdtempSync(join(tmpdir(), 'nines-postgres-'))
  const user = serverUser()
  let server: ChildProcess | undefined
  // A server that was just told to go may still write.
  const clear = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 20, retryDelay: 50 })
  const abandon = (): void => {
    server?.kill('SIGQUIT')
    clear()
  }
  process.once('exit', abandon)
  chmodSync(folder, 0o755)
  const data = join(folder, 'data')
  mkdirSync(data, { mode: 0o700 })
  const password = randomBytes(12).toString('hex')
  const secret = join(folder, 'password')
  writeFileSync(secret, password, { mode: 0o600 })
  if (user.uid !== undefined && user.gid !== undefined)
    for (const path of [data, secret]) chownSync(path, user.uid, user.gid)
  const as = { ...user, cwd: data, env: { ...process.env, LC_ALL: 'C' } }
  execFileSync(
    join(BIN, 'initdb'),
    [
      `--pgdata=${data}`,
      '--username=nines',
      `--pwfile=${secret}`,
      '--auth=scram-sha-256',
      '--encoding=UTF8',
      '--locale=C',
      '--no-sync',
      // Less to write before the first connection.
      '--wal-segsize=1',
    ],
    { ...as, stdio: ['ignore', 'ignore', 'pipe'] },
  )
  const port = await freePort()
  const url = `postgres://nines:${password}@127.0.0.1:${port}/postgres`
  const flags = {
    listen_addresses: '127.0.0.1',
    unix_socket_directories: '',
    port,
    max_connections: 120,
    ...(!durable && { fsync: 'off', full_page_writes: 'off' }),
  }
  let made = 0

  const start = async (): Promise<void> => {
    const given = Object.entries(flags).flatMap(([name, value]) => ['-c', `${name}=${value}`])
    const child = tied(
      spawn(join(BIN, 'postgres'), ['-D', data, ...given], { ...as, stdio: ['ignore', 'ignore', 'pipe'] }),
    )
    server = child
    await new Promise<void>((resolve, reject) => {
      let said = ''
      child.stderr?.on('data', (chunk: Buffer) => {
        said = `${said}${chunk.toString()}`.slice(-4000)
        if (said.includes('ready to accept connections')) resolve()
      })
      child.once('error', reject)
      child.once('exit', () => reject(new Error(`PostgreSQL did not start: ${said}`)))
    })
  }
  const end = async (signal: NodeJS.Signals): Promise<void> => {
    const child = server
    server = undefined
    if (!child || child.exitCode !== null || child.signalCode !== null) return
    const ended = new Promise((resolve) => child.once('exit', resolve))
    child.kill(signal)
    await ended
  }
  // Fast, then immediate shutdown, in PostgreSQL's terms.
  const stop = async (): Promise<void> => {
    await end('SIGINT')
    clear()
    process.off('exit', abandon)
  }
  await start()
  return {
    async fresh() {
      const name = `fresh_${++made}`
      const client = new pg.Client({ connectionString: url })
      await client.connect()
      await client.query(`create schema ${name}`)
      await client.end()
      return `${url}?options=-c%20search_path%3D${name}`
    },
    crash: () => end('SIGQUIT'),
    start,
    stop,
  }
}

/** Who the server runs as: ourselves, or for root somebody with a name in the system's list, as initdb wants it. */
function serverUser(): User {
  if (process.getuid?.() !== 0) return {}
  for (const name of ['postgres', 'nobody']) {
    try {
      const id = (flag: string): number =>
        Number(execFileSync('id', [flag, name], { encoding: 'utf8', stdio: 'pipe' }))
      return { uid: id('-u'), gid: id('-g') }
    } catch {
      // The next one may exist.
    }
  }
  throw new Error('PostgreSQL does not run as root, and there is neither a user "postgres" nor "nobody"')
}

function freePort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer()
    server.once('error', reject)
    server.listen(0, '127.0.0.1', () => {
      const address = server.address()
      server.close(() => resolve(typeof address === 'object' && address ? address.port : 0))
    })
  })
}
