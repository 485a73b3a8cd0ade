// Offers Read with the model under the reply to an uploaded document, or a table with unknown columns.
// A file that isn't kept as a document waits in the store, and goes nowhere without that press.

import { randomBytes } from 'node:crypto'
import { placeOf } from '../../../core/asker.ts'
import { encodePress } from '../../../core/buttons.ts'
import { sloCall } from '../../../core/call.ts'
import type { TextFile } from '../../../core/context.ts'
import { type Input, readableFiles } from '../../../core/input.ts'
import { aside, withParts } from '../../../core/parts.ts'
import { layOut } from '../../../core/replies/layout.ts'
import { maskSecrets } from '../../../format/secrets.ts'
import { STORE_TIMEOUT_MS } from '../../../store/lazy-store.ts'
import { isPostmortem } from '../../../values/postmortem/postmortem.ts'
import type { Asker } from '../../declarations/asker.ts'
import { hasTrait } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { isForImport, isUnknownTable } from '../../english/slo/import.ts'
import { fileOffer, READ_WITH_MODEL, tableOffer } from '../../replies/file-offer.ts'
import type { StoreBreaker } from '../../store/lazy-store.ts'
import type { TurnResult } from '../turn/turn.ts'

/** A document's length limits in characters. A shorter file tells no story, and a longer one doesn't fit a request. */
const DOCUMENT = { least: 200, most: 50_000 }

const isDocument = (file: TextFile): boolean =>
  file.text.length <= DOCUMENT.most &&
  (isPostmortem(file) ||
    (/\.(?:md|markdown|txt)$/i.test(file.name) && file.text.length >= DOCUMENT.least && !isForImport(file, '')))

/**
 * Stores an uploaded document or unknown table, and adds the button that lets the model read it. The answer stays
 * unchanged if the input has no such file, or if the store fails.
 */
export async function offeringModel(
  answered: TurnResult,
  sent: Input,
  asker: Asker,
  storeBreaker: StoreBreaker,
  { commands, documents }: Pick<Context, 'commands' | 'documents'>,
): Promise<TurnResult> {
  const [file, ...others] = readableFiles(sent)
  const { outcome, event } = answered
  const mayWrite = asker.conversation !== undefined && !asker.readOnly
  if (!file || others.length > 0) return answered
  const ran = { command: event.command ?? '', form: event.form ?? '', raw: {} }
  const isUsed = ran.form === 'search' || hasTrait(commands, ran, 'readsTranscript')
  const isTable = hasTrait(commands, ran, 'imports') && isUnknownTable(file.text)
  const isNewDocument = !isTable && mayWrite && !isUsed && isDocument(file)
  if (!isTable && !isNewDocument) return answered
  const id = randomBytes(9).toString('base64url')
  const upload = {
    workspace: asker.workspace,
    place: isTable ? placeOf(asker) : asker.place,
    id,
    at: asker.now.epochMilliseconds,
    text: maskSecrets(file.text),
  }
  let version: string | undefined
  try {
    // A copy of a stored document would outlive its removal.
    if (!isTable) version = await documents?.keptVersion(file, asker, storeBreaker)
    if (!version) await storeBreaker(STORE_TIMEOUT_MS, ({ imports }) => imports.hold(upload))
  } catch {
    return answered
  }
  const call = isTable ? sloCall('read-table', { file: id }) : sloCall('read-file', { upload: version ?? id })
  const token = encodePress({ act: 'call', call })
  const button = token === undefined ? undefined : { label: READ_WITH_MODEL, token }
  const offer = isTable ? tableOffer(button) : fileOffer(button, version ? 'kept' : 'held')
  return {
    ...answered,
    outcome: { ...outcome, reply: layOut(withParts(outcome.reply, aside(...offer))) },
  }
}
