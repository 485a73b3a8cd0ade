// Finds code in people's text.

/** A fenced block, or code within a line. */
export const CODE = /```[^`]+```|`[^`\n]+`/g

/** A fenced block, with its content as the first group. */
export const CODE_BLOCK = /```([^`]+)```/g
