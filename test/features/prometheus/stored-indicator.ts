// Stores an indicator past the checks of /slo connect, as an earlier release or an earlier Prometheus has accepted it.

import type { Asker } from '../../../src/core/asker.ts'
import type { Store } from '../../../src/store/store.ts'
import type { Db } from '../../../src/store/table.ts'

const queries = (db: Db) => ({
  put: ({ workspace, place }: Pick<Asker, 'workspace' | 'place'>, indicator: string) =>
    db.updateTable('slos').set({ indicator }).where('workspace', '=', workspace).where('place', '=', place).execute(),
})

/** All SLOs of that channel get it. */
export async function storeIndicator(
  store: Store,
  where: Pick<Asker, 'workspace' | 'place'>,
  indicator: object,
): Promise<void> {
  await store.use(queries).put(where, JSON.stringify(indicator))
}
