// An address on loopback that refuses every connection, and that no other program can take.

import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'

// The near end of a connection holds its port without listening on it.
const server = createServer((socket) => socket.unref())
await once(server.listen(0, '127.0.0.1').unref(), 'listening')
const held = connect((server.address() as AddressInfo).port, '127.0.0.1')
await once(held, 'connect')
held.unref()

export const CLOSED = `127.0.0.1:${held.localPort}`
