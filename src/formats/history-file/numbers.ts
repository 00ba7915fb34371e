/** Numbers of a file, taken exactly: nanoseconds since 1970 have more digits than a double holds. */

/** A JSON number as `digits` times ten to the `exponent`. */
interface Decimal {
  readonly digits: bigint;
  readonly exponent: number;
}

/** A double tells apart all numbers that are written with so few characters. */
const ALWAYS_EXACT = 15;

export const isNumeral = (text: string): boolean => /^-?\d{1,40}(\.\d{1,40})?(e[+-]?0?\d{1,2})?$/i.test(text);

function decimalOf(numeral: string): Decimal {
  const [mantissa = '', power = '0'] = numeral.split(/e/i);
  const [whole = '', fraction = ''] = mantissa.split('.');
  return { digits: BigInt(whole + fraction), exponent: Number(power) - fraction.length };
}

export function compareNumerals(a: string, b: string): number {
  const rounded = Number(a) - Number(b);
  if (rounded !== 0 || a === b) return rounded;
  const [x, y] = [decimalOf(a), decimalOf(b)];
  const least = Math.min(x.exponent, y.exponent);
  const scaled = ({ digits, exponent }: Decimal): bigint => BigInt(`${digits}${'0'.repeat(exponent - least)}`);
  return Number(scaled(x) - scaled(y));
}

const survivesRounding = (numeral: string): boolean =>
  numeral.length <= ALWAYS_EXACT || compareNumerals(numeral, String(Number(numeral))) === 0;

/** The text that a number stands for as a value: 1.0 is '1', and a long number keeps all its digits. */
const textOf = (numeral: string): string =>
  !/^-?\d{2,}$/.test(numeral) && isNumeral(numeral) && survivesRounding(numeral) ? String(Number(numeral)) : numeral;

/** A number as written in a file: a double if that loses nothing, otherwise a string with all its digits. */
export function exactNumber(numeral: string): number | string {
  const number = Number(numeral);
  if (String(number) === numeral) return number;
  const text = textOf(numeral);
  return String(number) === text ? number : text;
}

/** Turns these times into doubles in the same order: the times themselves if possible, or else their ranks. */
export function createTimestampConverter(times: readonly string[]): (time: string) => number {
  if (times.every(survivesRounding)) return Number;
  const sorted = times.toSorted(compareNumerals);
  const ranks = new Map<string, number>();
  let rank = 0;
  for (const [i, time] of sorted.entries()) {
    if (i > 0 && compareNumerals(sorted[i - 1]!, time) < 0) rank++;
    ranks.set(time, rank);
  }
  return (time) => ranks.get(time)!;
}
