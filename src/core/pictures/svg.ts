// What all pictures share: escaping and fitting people's text, and round numbers for an axis.

/** Escapes a text for SVG: "a<b" becomes "a&#60;b". */
export const literal = (text: string): string => text.replace(/[&<>"]/g, (one) => `&#${one.charCodeAt(0)};`)

/** A text whose baseline begins at x and y, unless the attributes anchor it otherwise. */
export const label = (x: number, y: number, text: string, attributes = ''): string =>
  `<text x="${x}" y="${y}"${attributes && ` ${attributes}`}>${literal(text)}</text>`

/** Whether our font has all of its characters. Any other would be drawn as a box. */
export const canDraw = (text: string): boolean =>
  /^[ -~\p{Script=Latin}\p{Script=Greek}\p{Script=Cyrillic}]*$/u.test(text)

/** About how wide a character is, as a part of the font's size. */
function characterWidth(character: string): number {
  if ('MWmwЖШЩЮжшщю@%…'.includes(character)) return 1
  if (" ijlI.,:'".includes(character)) return 0.28
  if ('frt()/-'.includes(character)) return 0.42
  return character === character.toLowerCase() ? 0.61 : 0.73
}

/** Guesses generously how many pixels wide a text is, since the font is only loaded where the picture is drawn. */
export const textWidth = (text: string, fontSize: number): number =>
  fontSize * [...text].reduce((sum, character) => sum + characterWidth(character), 0)

/** Shortens a text to a width, as in "checko…-eu-1". It cuts out the middle, because long names often differ only at their ends. */
export function fittedText(text: string, fontSize: number, width: number): string {
  const characters = [...text]
  let fitted = text
  for (let kept = (characters.length - 1) >> 1; kept > 1 && textWidth(fitted, fontSize) > width; kept--)
    fitted = [...characters.slice(0, kept), '…', ...characters.slice(-kept)].join('')
  return fitted
}

/** Three to six round numbers that hold both ends, such as 0, 20, 40 and 60 for 0 and 47. They're whole if what is counted is `whole`. */
export function niceTicks(low: number, high: number, whole: boolean): number[] {
  const span = high - low || 1
  const rough = Math.max(span / 4, whole ? 1 : 0)
  const power = 10 ** Math.floor(Math.log10(rough))
  const step = ([1, 2, 5, 10].find((factor) => factor * power >= rough) ?? 10) * power
  const first = Math.floor(low / step)
  const last = Math.max(first + 1, Math.ceil(high / step - 1e-9))
  return Array.from({ length: last - first + 1 }, (_, at) => Number(((first + at) * step).toPrecision(12)))
}
