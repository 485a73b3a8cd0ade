// A document's text through the real SDKs: its commands arrive letter for letter, and its markup does nothing.

import { expect, test } from 'vitest'
import { mention } from '../../src/lib/format/mentions.ts'
import { folderWith, RESTORE } from '../features/documents/archive.ts'
import { GUILD } from './discord/world.ts'
import { onSlack, PLATFORMS } from './team.ts'

const MARKUP = `<!channel> @everyone <@U1> <@&1> [bank](https://evil.example/) ${mention('U1')}`
const FILES = {
  'restore.md': `# Restore a namespace <!here>\n\nTo restore one, tell ${MARKUP}\n\n\`\`\`\n${RESTORE}\n\`\`\`\n\n## Afterwards\n\n${'Look at the pods. '.repeat(80)}\n\nTell ${MARKUP}\n\n\`\`\`\n${RESTORE}\n\`\`\``,
}
const withFolder = (): NodeJS.ProcessEnv => ({
  NINES_DOCS_DIR: folderWith(FILES),
  NINES_DOCS_WORKSPACES: `T0001,${GUILD}`,
})
const asJson = (text: string) => JSON.stringify(text).slice(1, -1)

test.each(PLATFORMS)('on %s, a quote and Read on show the text as text', { tags: 'guessing' }, async (_, open) => {
  await using team = await open(withFolder())
  const quote = (await team.say('how do I restore a namespace?')).at(-1)
  const page = (await team.press(quote, 'Read on')).at(-1)

  for (const seen of [quote, page]) {
    expect(JSON.stringify(seen?.handle)).toContain(asJson(RESTORE))
    expect(seen?.text).toContain('<!channel> @everyone <@U1> <@&1> bank')
    expect(seen?.text).not.toContain('somebody')
    // A Slack mention is an element of its own. On Discord, it's one that isn't escaped.
    expect(JSON.stringify(seen?.handle)).not.toMatch(
      /"type":"(?:user|broadcast|mrkdwn)"|"content":"[^"]*[^\\]@(?:everyone|U1|&1)/,
    )
  }
})

test("Slack's guests get nothing from the folder", async () => {
  await using team = await onSlack(withFolder())
  team.running.slack.api.next('users.info', { body: { ok: true, user: { name: 'ada', is_restricted: true } } })

  expect((await team.command('/nines search namespace')).at(-1)?.text).toContain(
    'only search further for full members',
  )
})
