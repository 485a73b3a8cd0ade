// The adapter contract on Discord.

import { adapterContract } from '../contract.ts'
import { drive } from './driver.ts'

adapterContract('Discord', drive, { shares: true, whispers: false })
