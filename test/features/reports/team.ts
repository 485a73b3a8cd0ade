// A channel with five incidents, of which only the last two are in their SLO's window.

import { openChat } from '../../support/channel.ts'

const RECORD = [
  '/slo set shop 99.9 30d',
  '/slo set mail 99.5 30d',
  '/slo log shop 2026-09-03 14:00-14:38 failover hung',
  '/slo action add Run a drill, owner Raj, due 2026-11-10 incident=1',
  '/slo log mail 2026-09-18 09:00-10:30 spool disk full',
  '/slo note cause: old logs filled the disk incident=2',
  '/slo action add Rotate the logs, owner Mia, due 2026-11-30 incident=2',
  '/slo log shop 2026-09-29 16:00-16:30 logins fail',
  '/slo note cause: the TLS certificate expired incident=3',
  '/slo log mail 2026-11-08 11:00-12:04 50% retry storm',
  '/slo log shop 2026-11-15 10:05-10:17 index disk slow',
]

export async function withFiveIncidents() {
  const chat = openChat()
  for (const command of RECORD) await chat.send({ command }, { conversation: { id: command } })
  return chat
}
