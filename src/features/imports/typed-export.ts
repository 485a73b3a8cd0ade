// Reads the unnamed values of /slo export, such as "csv checkout last month".

import { type Call, sloCall } from '../../core/call.ts'
import { savedName } from '../../core/grammar/saved-names.ts'
import { isPeriod } from '../../values/first-value.ts'
import type { UnnamedWords } from '../../values/kind.ts'
import { findName } from '../../values/slo-names.ts'
import { nameAndPeriod, nameFirst } from '../slos/options.ts'

const FORMATS = ['csv', 'openslo', 'prometheus']

export function readExport(words: UnnamedWords): Call {
  if (findName(words.text, words.saved)) return sloCall('export', { name: words.text })
  const [first = ''] = words.text.split(/\s/, 1)
  const isName = !FORMATS.includes(first.toLowerCase()) && savedName(words.text, words.saved)
  const as = words.given.as || isName || isPeriod(words.text) ? '' : first
  const rest = { ...words, text: words.text.slice(as.length).trim() }
  if (['', 'csv'].includes((words.given.as ?? as).toLowerCase()))
    return sloCall('export', { as, ...nameAndPeriod(rest) })
  const [name, query] = nameFirst(rest)
  return sloCall('export', { as, name, query })
}
