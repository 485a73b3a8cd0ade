// The adapter contract on Slack, over HTTP and over Socket Mode.

import { adapterContract } from '../contract.ts'
import { drive } from './driver.ts'

adapterContract('Slack over HTTP', () => drive('http'), { shares: true })
adapterContract('Slack over Socket Mode', () => drive('socket'), { shares: true })
