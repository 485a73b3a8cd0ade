// A secret in a document is neither stored, shown nor sent, and a harmless command stays as it is.

import { createHash } from 'node:crypto'
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { checkDocuments } from '../../../src/cli/doctor.ts'
import { storedDocuments } from '../../../src/features/documents/queries.ts'
import { MASK, maskSecrets } from '../../../src/lib/format/secrets.ts'
import { openChat } from '../../support/channel.ts'
import { effort } from '../../support/effort.ts'
import { openModelBot, serveModel } from '../../support/model-server.ts'
import { runs, wrote } from '../../support/rounds.ts'
import { openArchive, readToken } from './archive.ts'

const model = await serveModel()
afterAll(model.close)

/** Made up, and put together here so that no scanner takes this file for a leak. */
const noise = (length: number) =>
  createHash('sha512').update('seed').digest('base64url').replace(/[_-]/g, '').slice(0, length)
const WORD = ['Maple', 'Tundra', 47].join('-')
const AWS_ID = ['AK', 'IA', noise(16).toUpperCase()].join('')
const pem = (body: string) => ['BEGIN', 'END'].map((edge) => `-----${edge} RSA PRIVATE KEY-----`).join(body)

const SECRETS: [line: string, secret: string][] = [
  ['psql postgres://app:§@db.invalid:5432/orders', WORD],
  ['redis-cli -u redis://:§@cache.invalid', 'p@ss#word'],
  ['password: §', 'opensesame'],
  ['password=§', 'Correct.Horse'],
  ['PASSWORD=§', 'Ab[12x'],
  ['https://app:§@db.invalid', 'yours(12)c'],
  ['**Password:** `§`', WORD],
  ['The secret password is §.', WORD],
  ['| Admin password | § |', WORD],
  ['PGPASSWORD=§ psql -h db', 'hunter'],
  ['{"db_password": "§", "port": 5432}', 'two words'],
  ['Server=db;Pwd=§;Database=orders', WORD],
  ['mysql --password § orders', 'hunter2'],
  ['curl -u admin:§ https://api.invalid', 'hunter2'],
  ['export AWS_ACCESS_KEY_ID=§', AWS_ID],
  ['export AWS_SECRET_ACCESS_KEY=§', `/${noise(20)}+${noise(18)}`],
  ['aws configure set aws_secret_access_key §', noise(40)],
  ['deploy,§', `${AWS_ID},${noise(40)}`],
  ['curl -H "Authorization: Bearer §"', noise(48).toLowerCase()],
  ['Authorization: Basic §', `${noise(18)}==`],
  ['https://api.invalid/?api_key=§&page=2', noise(32).toLowerCase()],
  ['Log in with § once.', ['ghp', noise(36)].join('_')],
  [pem('\n§\n'), `${noise(64)}\n${noise(64)}\nAb==`],
  [`${pem('\n').split('\n')[0]}\n§\n\nThen restart.`, `${noise(64)}\n${noise(64)}`],
]

test.each(SECRETS)('the secret in %j is masked, and nothing else', (line, secret) => {
  const masked = line.replace('§', MASK)
  expect(maskSecrets(line.replace('§', secret))).toBe(masked)
  expect(maskSecrets(masked)).toBe(masked)
})

const HARMLESS = [
  'curl -H "Authorization: Bearer $TOKEN" https://api.invalid:8443/users/a@b',
  'postgres://app:$DB_PASSWORD@db and https://<user>:<pass>@host and amqp://user:password@host',
  'password: <password>\npassword: "{{ vault_password }}"\npassword = var.db_password\npassword: YOUR_PASSWORD',
  'Password: ask whoever is on call.\nThe password is rotated monthly.\nEnter password:\nDone',
  'PASSWORD=$(pass show db) PWD=/srv/app TOKEN="XXXXXXXXXXXX"',
  'kubectl get secret db-password -o json | jq -r .data.HTPASSWD | base64 --decode',
  'secretName: tls-2024\nexistingSecret: postgres-credentials-v2\nsecret: arn:aws:secretsmanager:eu-west-2:1:secret:db-Ab12Cd',
  'git checkout 9fceb02d0ae598e95dc970b74767f19372d61af8 && revoke token 5f3a9c1e77b2d4e6',
  'docker run -u 1000:1000 app@sha256:9fceb02d0ae598e95dc970b74767f19372d61af8 && passwd user01',
  'password = os.environ["DB"]\npassword = getpass(prompt)',
  'ops ALL=(ALL) NOPASSWD: ALL\ndocker login --password-stdin',
  pem('\n...\n'),
]

test.each(HARMLESS)('%j stays', (text) => expect(maskSecrets(text)).toBe(text))

test('masking twice changes nothing more', async () => {
  const lines = fc.constantFrom(...HARMLESS, ...SECRETS.map(([line, secret]) => line.replace('§', secret)))
  await fc.assert(
    fc.property(fc.array(lines, { maxLength: 6 }), (some) => {
      const masked = maskSecrets(some.join('\n'))
      expect(maskSecrets(masked)).toBe(masked)
    }),
    { seed: 1 },
  )
})

test.each([
  'password=$',
  'token ',
  'a://b:',
  'PRIVATE KEY-----\n',
  'sk-',
  'secret:"',
  ' -u a',
  'mysql ',
  'pass:',
  '|password\n|-\n',
  'pwd\t\t',
])('ten times as much of %j takes far less than a hundred times as long', { tags: 'timed' }, async (piece) => {
  const work = (length: number) => effort(() => maskSecrets(piece.repeat(length / piece.length)))
  // Less than ten units can't be measured.
  expect((await work(1_000_000)) / Math.max(10, await work(100_000))).toBeLessThan(40)
})

const RUNBOOK = `# Repair the gateway\n\nTo repair the gateway, run this.\n\n\`\`\`\nlogin --password=${WORD} && repair\n\`\`\``

test.each(['the folder', 'an upload'])('a secret from %s is neither shown nor sent', async (from) => {
  const { parts } = await openArchive(from === 'the folder' ? { 'gateway.md': RUNBOOK } : {})
  const chat = openChat({ workspace: 'W1' }, (await openModelBot(model.env, {}, parts)).bot)
  const documents = (await parts.store()).use(storedDocuments)
  if (from === 'an upload') {
    const receipt = await chat.send({ say: 'import this', files: [{ name: 'gateway.md', text: RUNBOOK }] })
    expect(receipt.text).toContain('I masked what looks like a secret')
    const here = { workspace: 'W1', place: 'C1' }
    const [row] = await documents.list(here)
    expect((await documents.find(here, row?.id ?? ''))?.text).toContain(MASK)
  }
  const found = await chat.say('/nines search repair the gateway')
  const whole = await chat.press(await readToken(chat, ''))
  model.says(runs('/nines search gateway'), wrote('Run it.'))
  await chat.say('how do I repair the gateway?')

  for (const seen of [found.text, whole.text, model.requests.join()]) {
    expect(seen).toContain(`--password=${MASK} && repair`)
    expect(seen).not.toContain(WORD)
  }
})

test.each([
  ['logins.md', `# Logins\n\n| User | Password |\n|---|---|\n| root | ${WORD} |`],
  ['logins.html', `<h1>Logins</h1><table><tr><th>User<th>Password<tr><td>root<td>${WORD}</table>`],
])('the Password column of %s is masked', async (name, text) => {
  const { chat } = await openArchive({ [name]: text })
  const shown = await chat.press(await readToken(chat, ''))

  expect(shown.text).toContain(MASK)
  expect(shown.text).not.toContain(WORD)
})

test('doctor names the files with a secret', async () => {
  const { folder } = await openArchive({ 'gateway.md': RUNBOOK, 'plain.md': 'Restart it.' })
  const findings = await checkDocuments(folder.config, false)
  expect(findings.slice(1).map(({ says }) => says)).toEqual(['I masked what looks like a secret in "gateway.md"'])
})
