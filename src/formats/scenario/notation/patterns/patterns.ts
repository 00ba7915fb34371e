/**
 * Reads and prints a line with one pattern, such as `elect {server} [(with|via) {via}]`.
 *
 * `{name}` is a slot, and `{name=value}` sets a value without a word. `(a|b)` reads either, and prints the first that it
 * can. `[a]` is optional, and neighboring optional parts can come in any order.
 */
import { endOfName, type Token } from '../source/tokens.ts';

export type Values = Readonly<Record<string, unknown>>;

/** A kind of value in a line. */
export interface Slot {
  /** Returns each way to read a value at `start`, with the position after it, longest first. */
  read(tokens: readonly Token[], start: number, earlier: Values): readonly (readonly [value: unknown, end: number])[];
  /** Returns '' if the value has no form. */
  print(value: never, values: Values): string;
  /** Says why the token is not such a value, if it seems to be meant as one. */
  explain?(token: Token): string | false;
}

export type SlotFinder = (name: string) => Slot;

type Part =
  | { readonly kind: 'word'; readonly word: string }
  | { readonly kind: 'slot'; readonly name: string }
  | { readonly kind: 'fixed'; readonly name: string; readonly value: string | number }
  | { readonly kind: 'either' | 'optional'; readonly choices: readonly Pattern[] };

export type Pattern = readonly Part[];

export function compilePattern(source: string): Pattern {
  const pieces = source.match(/\{[^}]*\}|[[\]()|]|[^\s[\]()|]+/g)!;
  let position = 0;
  function readChoices(): readonly Pattern[] {
    const choices: Part[][] = [[]];
    for (let piece; (piece = pieces[position++]) !== undefined && piece !== ']' && piece !== ')';) {
      const [, name, value] = /^\{([^=]*)(?:=(.*))?\}$/.exec(piece) ?? [];
      const parts = choices.at(-1)!;
      if (piece === '|') choices.push([]);
      else if (piece === '[' || piece === '(')
        parts.push({ kind: piece === '[' ? 'optional' : 'either', choices: readChoices() });
      else if (name === undefined) parts.push({ kind: 'word', word: piece });
      else
        parts.push(
          value === undefined ? { kind: 'slot', name } : { kind: 'fixed', name, value: Number(value) || value },
        );
    }
    return choices;
  }
  return readChoices()[0]!;
}

/** The furthest token that a pattern got to, and the slots that it tried there. */
export interface Progress {
  position: number;
  slots: Slot[];
}

export interface Match {
  readonly values: Values;
  readonly end: number;
}

/** Yields every way in which the pattern matches the first tokens, and records in `progress` how far it got. */
export function matchesOf(
  pattern: Pattern,
  tokens: readonly Token[],
  slotOf: SlotFinder,
  progress: Progress,
): Iterable<Match> {
  return match({ tokens, slotOf, progress }, pattern, 0, {});
}

interface LineToMatch {
  readonly tokens: readonly Token[];
  readonly slotOf: SlotFinder;
  readonly progress: Progress;
}

function reach(progress: Progress, position: number, slot?: Slot): void {
  if (position > progress.position) Object.assign(progress, { position, slots: [] });
  if (slot && position === progress.position) progress.slots.push(slot);
}

function* match(line: LineToMatch, parts: Pattern, start: number, values: Values): Iterable<Match> {
  const { tokens, slotOf, progress } = line;
  const [part, ...rest] = parts;
  reach(progress, start);
  if (part === undefined) yield { values, end: start };
  else if (part.kind === 'fixed') yield* match(line, rest, start, { ...values, [part.name]: part.value });
  else if (part.kind === 'word') {
    // A line's tokens never have "the".
    const end = part.word === 'the' ? start : endOfName(tokens, start, part.word);
    if (end >= 0) yield* match(line, rest, end, values);
  } else if (part.kind === 'slot') {
    const slot = slotOf(part.name);
    reach(progress, start, slot);
    for (const [value, end] of start < tokens.length ? slot.read(tokens, start, values) : [])
      yield* match(line, rest, end, { ...values, [part.name]: value });
  } else if (part.kind === 'either')
    for (const choice of part.choices) yield* match(line, [...choice, ...rest], start, values);
  else {
    const required = parts.findIndex(({ kind }) => kind !== 'optional');
    const count = required < 0 ? parts.length : required;
    for (const [i, optional] of parts.slice(0, count).entries())
      for (const first of match(line, [{ ...optional, kind: 'either' } as Part], start, values))
        yield* match(line, parts.toSpliced(i, 1), first.end, first.values);
    yield* match(line, parts.slice(count), start, values);
  }
}

/** Prints an optional part only if it says one of the `needed` values. Returns null if a slot has no form. */
export function printPattern(
  pattern: Pattern,
  values: Values,
  needed: ReadonlySet<string>,
  slotOf: SlotFinder,
): string | null {
  const isNeeded = (part: Part): boolean =>
    'choices' in part ? part.choices.some((choice) => choice.some(isNeeded)) : 'name' in part && needed.has(part.name);
  const words = pattern.map((part): string | null => {
    if (part.kind === 'word') return part.word;
    if (part.kind === 'fixed') return values[part.name] === part.value ? '' : null;
    if (part.kind === 'slot')
      return values[part.name] === undefined
        ? null
        : slotOf(part.name).print(values[part.name] as never, values) || null;
    if (part.kind === 'optional' && !isNeeded(part)) return '';
    const printed = part.choices.map((choice) => printPattern(choice, values, needed, slotOf));
    return printed.find((text) => text !== null) ?? (part.kind === 'optional' ? '' : null);
  });
  if (words.includes(null)) return null;
  const shown = words.filter(Boolean);
  return shown.map((word, i) => (i === 0 || word === '=' || shown[i - 1] === '=' ? word : ` ${word}`)).join('');
}

/** Several ways to say one thing. */
export interface Phrase<Meaning> {
  readonly meaning: Meaning;
  /** A line that works, with the servers S1, S2 and S3. */
  readonly example: string;
  /** A line that says the opposite. An error offers both, because a line that is not understood can mean either. */
  readonly opposite?: string;
  readonly patterns: readonly Pattern[];
}

export const phrase = <Meaning>(
  meaning: Meaning,
  examples: string | readonly [example: string, opposite: string],
  ...patterns: readonly string[]
): Phrase<Meaning> => ({
  meaning,
  ...(typeof examples === 'string' ? { example: examples } : { example: examples[0], opposite: examples[1] }),
  patterns: patterns.map(compilePattern),
});

export type PhraseMatch<Meaning> =
  | { readonly ok: true; readonly phrase: Phrase<Meaning>; readonly values: Values }
  /** `phrase` is the first of those that got furthest. */
  | ({ readonly ok: false; readonly phrase: Phrase<Meaning> } & Progress);

/** Rules out most patterns by their first word, which is much faster than matching them. */
function mayStart(parts: Pattern, tokens: readonly Token[]): boolean {
  const first = parts.find(({ kind }) => kind !== 'fixed');
  if (first?.kind === 'word') return endOfName(tokens, 0, first.word) >= 0;
  return first?.kind !== 'either' || first.choices.some((choice) => mayStart(choice, tokens));
}

/** Finds the first phrase that matches all of the tokens. */
export function matchPhrase<Meaning>(
  phrases: readonly Phrase<Meaning>[],
  tokens: readonly Token[],
  slotsOf: (meaning: Meaning) => SlotFinder,
): PhraseMatch<Meaning> {
  const progress: Progress = { position: 0, slots: [] };
  let closest = phrases[0]!;
  for (const candidate of phrases) {
    const reached = progress.position;
    const slotOf = slotsOf(candidate.meaning);
    for (const pattern of candidate.patterns.filter((parts) => mayStart(parts, tokens)))
      for (const { values, end } of matchesOf(pattern, tokens, slotOf, progress))
        if (end === tokens.length) return { ok: true, phrase: candidate, values };
    if (progress.position > reached) closest = candidate;
  }
  return { ok: false, phrase: closest, ...progress };
}
