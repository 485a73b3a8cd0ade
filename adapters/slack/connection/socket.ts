// Connects to Slack in Socket Mode, and reconnects.
//
// The SDK (socket-mode 3.2.1) could reconnect by itself, but it ends the process if Slack can't be reached at that moment. With that
// turned off it closes the socket as soon as Slack announces a routine refresh, so those messages are kept from it.

import { setTimeout as pause } from 'node:timers/promises'
import { type App, type ReceiverEvent, SocketModeReceiver } from '@slack/bolt'
import { EnvHttpProxyAgent } from 'undici'
import { z } from 'zod'
import type { LogProblem } from '../../../src/lib/log.ts'
import { ConfigError } from '../../../src/lib/runtime/config.ts'
import { usesProxy } from '../../../src/lib/runtime/proxy.ts'
import { EVENTS_DROPPED, retryAfterOf, tokenProblem } from '../errors.ts'
import { type Respond, retried } from '../send.ts'
import { CLOSE_TIMEOUT_MS, type Connection, isReadable, type Wiring } from './connection.ts'

/** How long Slack may take to say hello on a new socket. */
const HELLO_TIMEOUT_MS = 15_000
/** A socket that stayed open this long was no failure, however it ended. */
const STABLE_MS = 60_000
const FIRST_RETRY_MS = 500
const MAX_RETRY_MS = 30_000

type SocketClient = SocketModeReceiver['client']
type Socket = NonNullable<SocketClient['websocket']>

const refresh = z.object({ type: z.literal('disconnect'), reason: z.enum(['warning', 'refresh_requested']) })

/** Whether a socket's message is Slack's notice that it will soon close that socket. */
function isRefresh(data: unknown): boolean {
  if (typeof data !== 'string' || !data.includes('"disconnect"')) return false
  try {
    return refresh.safeParse(JSON.parse(data)).success
  } catch {
    return false
  }
}

/** Calls `onRefresh` in place of the SDK when Slack says that it will soon close a socket. */
function takeOverRefreshes(client: SocketClient, onRefresh: (socket: Socket) => void): void {
  const listeners = client.listeners('ws_message')
  client.removeAllListeners('ws_message')
  client.on('ws_message', (data: unknown, isBinary: boolean, socket: Socket) => {
    if (isRefresh(data)) onRefresh(socket)
    else for (const listener of listeners) listener(data, isBinary, socket)
  })
}

/** The SDK doesn't await the listeners of these events, so a payload that they can't read would end the process. */
const UNAWAITED_EVENTS = ['ws_message', 'slack_event']

/** Wraps the SDK's own listeners, so that their errors are logged and don't end the process. */
function catchListenerErrors(client: SocketClient, log: LogProblem): void {
  for (const name of UNAWAITED_EVENTS) {
    const listeners = client.listeners(name)
    client.removeAllListeners(name)
    client.on(name, (...args: unknown[]) => {
      for (const listener of listeners)
        Promise.try(() => listener(...args)).catch((error) => log('error', 'an envelope failed', error))
    })
  }
}

/** Wraps an event's `ack`, so that the work goes on if no socket is left for it. A command's answer then goes to its response URL. */
function ackWithFallback({ ack, body }: ReceiverEvent, respond: Respond): ReceiverEvent['ack'] {
  return (answer) =>
    ack(answer).catch(async () => {
      if (answer && body.command) await retried(() => respond(body.response_url, answer))
    })
}

/** Hands payloads to Bolt, except those that it can't read or that nothing here listens to. */
function passOnReadable(receiver: SocketModeReceiver, respond: Respond, log: LogProblem): void {
  const init = receiver.init.bind(receiver)
  receiver.init = (app) => {
    const processEvent = async (event: ReceiverEvent): Promise<void> => {
      if (event.body?.type === 'app_rate_limited') {
        log('error', EVENTS_DROPPED)
        await event.ack()
      } else if (isReadable(event.body)) await app.processEvent({ ...event, ack: ackWithFallback(event, respond) })
      else log('warn', "an envelope was refused because this app doesn't handle its payload")
    }
    init(Object.create(app, { processEvent: { value: processEvent } }) as App)
  }
}

export function connectBySocket(
  appToken: string,
  { clientOptions, logger, log }: Wiring,
  respond: Respond,
): Connection {
  const receiver = new SocketModeReceiver({
    appToken,
    logger,
    autoReconnectEnabled: false,
    // By default the SDK makes an agent of its own, which goes around the proxy. A WebSocket needs a connection of its own.
    ...(usesProxy() && { dispatcher: new EnvHttpProxyAgent({ allowH2: false }) }),
    installerOptions: { clientOptions },
  })
  const { client } = receiver
  catchListenerErrors(client, log)
  passOnReadable(receiver, respond, log)
  const stopping = new AbortController()
  let isRunning = false
  let reconnecting: Promise<void> | undefined
  /** When the open socket was greeted; undefined while none is open. */
  let connectedAt: number | undefined
  let failures = 0
  /** The socket that Slack is about to close. It's in use until then, while the next one opens. */
  let expiring: Socket | undefined

  client.on('disconnected', replaceSocket)
  takeOverRefreshes(client, (socket) => {
    if (socket !== client.websocket) return
    expiring = socket
    replaceSocket()
  })

  /** Opens a new socket when the current one has closed or is about to. One that lasted resets the pauses between tries. */
  function replaceSocket(): void {
    // A try that fails ends here too, without a socket that could have been stable.
    if (connectedAt !== undefined && performance.now() - connectedAt > STABLE_MS) failures = 0
    connectedAt = undefined
    if (isRunning) reconnect()
  }

  /** Opens a socket, and resolves once Slack has said hello. If that fails or takes too long, it closes the socket and rejects. */
  async function connect(): Promise<void> {
    const previous = client.websocket
    const settled = new AbortController()
    const timeout = pause(HELLO_TIMEOUT_MS, undefined, { signal: settled.signal }).then(() => {
      throw new Error(`Slack didn't say hello within ${HELLO_TIMEOUT_MS / 1000} s`)
    })
    try {
      await Promise.race([client.start(), timeout])
      connectedAt = performance.now()
    } catch (error) {
      // The second call doesn't wait for the other side, so a late end of this socket is not taken for the end of the next one.
      if (client.websocket !== previous) for (let tries = 0; tries < 2; tries++) client.websocket?.disconnect()
      // The SDK gives no reason if the socket was closed at once.
      throw error ?? new Error('Slack closed the socket before saying hello')
    } finally {
      settled.abort()
    }
  }

  /** Starts reconnecting, unless that's under way. It starts over if the new socket has already closed or is about to. */
  function reconnect(): void {
    reconnecting ??= retryUntilConnected().finally(() => {
      reconnecting = undefined
      const isLasting = client.websocket?.isActive() && client.websocket !== expiring
      if (isRunning && !isLasting) reconnect()
    })
  }

  /**
   * Tries to connect until that works, or the bot stops. The first try is made at once, the later ones after ever longer pauses, and never
   * before Slack wants them.
   */
  async function retryUntilConnected(): Promise<void> {
    let askedToWait = 0
    while (isRunning) {
      const wait = failures === 0 ? 0 : Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** (failures - 1))
      failures++
      await pause(Math.max(wait, askedToWait), undefined, { signal: stopping.signal }).catch(() => {})
      if (!isRunning) return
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
    connected: () => isRunning && [client.websocket, expiring].some((socket) => socket?.isActive()),

    async open() {
      try {
        await connect()
        isRunning = true
      } catch (error) {
        const problem = tokenProblem(error, 'SLACK_APP_TOKEN')
        throw problem === undefined ? error : new ConfigError([problem])
      }
    },

    async close(idle) {
      if (!isRunning) return
      // Acknowledgements go through the socket, so it stays open until they are out.
      await idle()
      isRunning = false
      stopping.abort()
      // The second call doesn't wait for the other side.
      for (let tries = 0; tries < 2; tries++)
        await Promise.race([client.disconnect(), pause(CLOSE_TIMEOUT_MS, undefined, { ref: false })])
      // The SDK has only asked the other side to close that one.
      expiring?.disconnect()
      await reconnecting
      if (client.websocket?.isActive()) await client.disconnect()
      await idle()
    },
  }
}
