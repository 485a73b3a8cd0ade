// Alternatives of words that several patterns have, so that they all know the same ones.

export const PERIODIC = 'hourly|daily|weekly|monthly|quarterly|yearly|annually|annual'
export const SHORTER = 'shorter|sooner|faster|quicker|less'
export const TWO_TO_NINE = 'two|three|four|five|six|seven|eight|nine'
export const PART_OF_DAY = 'morning|afternoon|evening|night'
export const DAY_AFTER = '(?:next|following) (?:day|morning)'
export const SPENT = 'spent|burned|burnt|consumed|gone|eaten'
