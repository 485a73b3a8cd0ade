// Sends the gateway's socket through the outgoing proxy.

import http from 'node:http'
import https from 'node:https'

/**
 * Patches Node's `request`, so that WebSockets use the global agent and with it the proxy. `ws` goes around Node's agents unless it's given
 * one, and discord.js (@discordjs/ws 1.2.3) has no option for that.
 */
export function sendWebSocketsThroughProxy(): void {
  for (const client of [http, https]) {
    const request = client.request as (options: http.RequestOptions, ...more: unknown[]) => http.ClientRequest
    client.request = ((options: http.RequestOptions, ...more: unknown[]) =>
      request(options.createConnection ? { ...options, agent: client.globalAgent } : options, ...more)) as never
  }
}
