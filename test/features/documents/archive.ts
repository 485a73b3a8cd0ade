// A small team's folder of documents, and a chat with a bot that reads it.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import type { FolderConfig } from '../../../src/core/services/documents.ts'
import { openFolder } from '../../../src/features/documents/folder.ts'
import { openChat } from '../../support/channel.ts'
import { openBot, remembering } from '../../support/world.ts'

export const RESTORE =
  'velero restore create --from-backup <backup_name> \\\n  --include-namespaces "a_b*" && dig @1.1.1.1 `hostname`'
const FILLER = 'The graphs were flat, and the people on call compared them with those of the day before. '.repeat(6)

export const FILES = {
  'postmortems/2025-03-12-checkout.md': `# Checkout fails at peak\n\n## Summary\n\nOrders failed with ORA-01000: too many open cursors. ${FILLER}\n\n## Root cause\n\nThe report job leaked handles. ${FILLER}\n\n## Resolution\n\nRestarting the report job cleared the errors.`,
  'postmortems/volumes.md':
    '# Pods stay pending\n\nDate: 3 June 2024\n\nThe scheduler said MaxVolumeCount, since each node holds 16 volumes.',
  'runbooks/restore.md': `---\ntitle: Restore a namespace\n---\n# <%= page.title %>\n\n1. Pick the latest backup, and run:\n\n   \`\`\`sh\n   ${RESTORE.replace('\n', '\n   ')}\n   \`\`\``,
  'runbooks/failover.md':
    '# Database failover\n\nFence the old primary first, or you get a split brain. An outage of 47 minutes breaks our 99.9% SLO.',
}

export function writeFiles(dir: string, files: Record<string, string | Uint8Array>) {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, path)), { recursive: true })
    writeFileSync(join(dir, path), content)
  }
}

export function folderWith(files: Record<string, string | Uint8Array>) {
  const dir = mkdtempSync(join(tmpdir(), 'nines-documents-'))
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }))
  writeFiles(dir, files)
  return dir
}

export async function openArchive(
  files: Parameters<typeof folderWith>[0] = FILES,
  config: Partial<FolderConfig> = {},
  most?: Parameters<typeof openFolder>[2],
) {
  const dir = folderWith(files)
  const warnings: string[] = []
  const workspaces = ['console:*', 'slack:*', 'discord:*']
  const folder = openFolder(
    { dir, url: undefined, workspaces, channels: [], ...config },
    (message) => warnings.push(message),
    most,
  )
  onTestFinished(folder.close)
  await folder.scan()
  const parts = remembering({ folder })
  await parts.store()
  const chat = openChat({}, await openBot(parts))
  const find = async (words: string, more = {}) =>
    pathsIn(await chat.send({ command: `/nines search ${words}` }, more))
  return { dir, folder, warnings, parts, chat, find }
}

/** The token of the button in `/nines documents` that opens a document. */
export const readToken = async (chat: ReturnType<typeof openChat>, title: string, who = {}) => {
  const list = await chat.say('/nines documents', who)
  return list.tokenOf(list.labels.find((label) => label.startsWith('Read') && label.includes(title)) ?? title)
}

export const pathsIn = ({ answer }: { answer: Record<string, unknown> }) =>
  ((answer.documents ?? []) as { path: string }[]).map(({ path }) => path)

export const RUNBOOKS = {
  'runbooks/QueueBacklogGrowing.md':
    '# QueueBacklogGrowing\n\nAdd workers:\n\n```\nqueuectl scale --workers 8\n```\n\nQueueBacklogStuck often follows.',
  'runbooks/cache.md': '# The cache\n\nIf CacheEvictionsHigh fires, run:\n\n```\ncachectl grow\n```',
  'runbooks/database.md': `# Database\n\n## Disk almost full\n\n${FILLER.repeat(3)}\n\n\`\`\`\ndbctl vacuum\n\`\`\`\n\n## Replica lag\n\n${FILLER}\n\n\`\`\`\ndbctl resync\n\`\`\``,
  'payments/restart.md': '# Restart payments\n\n```\npayctl restart\n```',
  'search/reindex.md': '# Rebuild the index\n\nPostgreSQL has to be up.\n\n```\nsearchctl reindex\n```',
  'postmortems/2025-04-02-mail.md':
    '# Mail is late\n\n## Summary\n\nQueueBacklogGrowing paged us.\n\n## Root cause\n\nA worker hung.',
}
