// Answers a question about one figure of the saved SLOs, such as an uptime, a pace or a comparison.

import type { Intent } from '../intent.ts'
import type { Scene } from '../message.ts'
import { figureIntent } from './figure-question.ts'
import { availabilityOfPart, calculationOn } from './from-record.ts'

export const FIGURE: Intent<Scene> = figureIntent({ calculationOn, availabilityOfPart })
