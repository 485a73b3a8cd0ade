// Connects to Slack in Socket Mode, and reconnects.
//
// The SDK (socket-mode 3.1.0) could reconnect by itself, but that leaves a gap of seconds at each of Slack's routine refreshes, and
// ends the process if Slack can't be reached at that moment.

import { setTimeout as pause } from 'node:timers/promises'
import { type App, type ReceiverEvent, SocketModeReceiver } from '@slack/bolt'
import { EnvHttpProxyAgent } from 'undici'
import type { LogProblem } from '../../src/core/platform/adapter.ts'
import { ConfigError } from '../../src/runtime/config.ts'
import { usesProxy } from '../../src/runtime/proxy.ts'
import { CLOSE_TIMEOUT_MS, type Connection, type Wiring } from './connection.ts'
import { EVENTS_DROPPED, retryAfterOf, tokenProblem } from './errors.ts'
import { isReadable } from './validate.ts'

/** How long Slack may take to say hello on a new socket. */
const HELLO_TIMEOUT_MS = 15_000
/** A socket that stayed open this long was no failure, however it ended. */
const STABLE_MS = 60_000
const FIRST_RETRY_MS = 500
const MAX_RETRY_MS = 30_000

/** The SDK doesn't await the listeners of these events, so a payload that they can't read would end the process. */
const UNAWAITED_EVENTS = ['ws_message', 'slack_event']

function catchListenerErrors(client: SocketModeReceiver['client'], log: LogProblem): void {
  for (const name of UNAWAITED_EVENTS) {
    const listeners = client.listeners(name)
    client.removeAllListeners(name)
    client.on(name, (...args: unknown[]) => {
      for (const listener of listeners)
        Promise.try(() => listener(...args)).catch((error) => log('error', 'an envelope failed', error))
    })
  }
}

/** Keeps payloads from Bolt that it can't read, or that nothing here listens to. */
function refuseUnreadable(receiver: SocketModeReceiver, log: LogProblem): void {
  const init = receiver.init.bind(receiver)
  receiver.init = (app) => {
    const processEvent = async (event: ReceiverEvent): Promise<void> => {
      if (event.body?.type === 'app_rate_limited') {
        log('error', EVENTS_DROPPED)
        await event.ack()
      } else if (isReadable(event.body)) await app.processEvent(event)
      else log('warn', "an envelope was refused because this app doesn't handle its payload")
    }
    init(Object.create(app, { processEvent: { value: processEvent } }) as App)
  }
}

export function connectBySocket(appToken: string, { clientOptions, logger, log }: Wiring): Connection {
  const receiver = new SocketModeReceiver({
    appToken,
    logger,
    autoReconnectEnabled: false,
    // By default the SDK makes an agent of its own, which goes around the proxy.
    ...(usesProxy() && { dispatcher: new EnvHttpProxyAgent() }),
    installerOptions: { clientOptions },
  })
  const { client } = receiver
  catchListenerErrors(client, log)
  refuseUnreadable(receiver, log)
  const stopping = new AbortController()
  let wanted = false
  let reconnecting: Promise<void> | undefined
  /** When the open socket was greeted; undefined while none is open. */
  let connectedAt: number | undefined
  let failures = 0

  client.on('disconnected', () => {
    // A try that fails ends here too, without a socket that could have been stable.
    if (connectedAt !== undefined && performance.now() - connectedAt > STABLE_MS) failures = 0
    connectedAt = undefined
    if (wanted) reconnect()
  })

  /** Resolves once Slack has said hello. */
  async function connect(): Promise<void> {
    const settled = new AbortController()
    const timeout = pause(HELLO_TIMEOUT_MS, undefined, { signal: settled.signal }).then(() => {
      throw new Error(`Slack didn't say hello within ${HELLO_TIMEOUT_MS / 1000} s`)
    })
    try {
      await Promise.race([client.start(), timeout])
      connectedAt = performance.now()
    } catch (error) {
      // The second call doesn't wait for the other side, so a late end of this socket is not taken for the end of the next one.
      for (let tries = 0; tries < 2; tries++) void client.disconnect()
      // The SDK gives no reason if the socket was closed at once.
      throw error ?? new Error('Slack closed the socket before saying hello')
    } finally {
      settled.abort()
    }
  }

  function reconnect(): void {
    reconnecting ??= retryUntilConnected().finally(() => {
      reconnecting = undefined
      if (wanted && !client.websocket?.isActive()) reconnect()
    })
  }

  /** The first try is made at once, the later ones after ever longer pauses, and never before Slack wants them. */
  async function retryUntilConnected(): Promise<void> {
    let askedToWait = 0
    while (wanted) {
      const wait = failures === 0 ? 0 : Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** (failures - 1))
      failures++
      await pause(Math.max(wait, askedToWait), undefined, { signal: stopping.signal }).catch(() => {})
      if (!wanted) return
      try {
        return await connect()
      } catch (error) {
        askedToWait = (retryAfterOf(error) ?? 0) * 1000
        const problem = tokenProblem(error, 'SLACK_APP_TOKEN')
        log(problem ? 'error' : 'warn', problem ?? "couldn't open a socket to Slack, trying again", error)
      }
    }
  }

  return {
    receiver,
    port: () => 0,
    listen: async () => {},
    connected: () => wanted && client.websocket?.isActive() === true,

    async open() {
      try {
        await connect()
        wanted = true
      } catch (error) {
        const problem = tokenProblem(error, 'SLACK_APP_TOKEN')
        throw problem === undefined ? error : new ConfigError([problem])
      }
    },

    async close(idle) {
      if (!wanted) return
      // Acknowledgements go through the socket, so it stays open until they are out.
      await idle()
      wanted = false
      stopping.abort()
      // The second call doesn't wait for the other side.
      for (let tries = 0; tries < 2; tries++)
        await Promise.race([client.disconnect(), pause(CLOSE_TIMEOUT_MS, undefined, { ref: false })])
      await reconnecting
      if (client.websocket?.isActive()) await client.disconnect()
      await idle()
    },
  }
}
