/** Reads the parameters in the URL of an embed: `?embed&autoplay&view=logs&from=1.2&to=3.4&theme=dark#…`. */
import type { Micros } from '../../../sim/state/types.ts';
import { embedText } from './text.ts';

const VIEWS = ['cluster', 'logs', 'space-time'] as const;
const THEMES = ['light', 'dark'] as const;

export interface EmbedAttributes {
  /** Plays by itself as soon as it is there. */
  readonly autoplay: boolean;
  /** Null: as the link says. */
  readonly view: (typeof VIEWS)[number] | null;
  /** The span that is played; null: from where the link leads, or without an end. */
  readonly from: Micros | null;
  readonly to: Micros | null;
  /** Null: the reader's system. */
  readonly theme: (typeof THEMES)[number] | null;
}

interface Read {
  readonly attributes: EmbedAttributes;
  /** What was asked for and cannot be had, in sentences. What is not known at all belongs to somebody else. */
  readonly problems: readonly string[];
}

/** A day of simulated time: whoever asks for more has mistaken the unit. */
const MAX_SECONDS = 86_400;

/** @param search the address from `?` up to `#` */
export function readEmbedAttributes(search: string): Read {
  const given = new URLSearchParams(search);
  // `stage` is the former name of `cluster`.
  if (given.get('view') === 'stage') given.set('view', 'cluster');
  const problems: string[] = [];

  function oneOf<T extends string>(name: string, known: readonly T[]): T | null {
    const text = given.get(name);
    if (text === null) return null;
    const found = known.find((one) => one === text) ?? null;
    if (found === null) problems.push(embedText.unknown(name, text, known));
    return found;
  }
  function seconds(name: string): Micros | null {
    const text = given.get(name);
    if (text === null) return null;
    const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Infinity;
    if (value <= MAX_SECONDS) return Math.round(value * 1e6);
    problems.push(embedText.noTime(name, text));
    return null;
  }

  const span = { from: seconds('from'), to: seconds('to') };
  const isEmpty = span.to !== null && span.to <= (span.from ?? 0);
  if (isEmpty) problems.push(embedText.emptySpan);
  const attributes: EmbedAttributes = {
    autoplay: !['0', 'false'].includes(given.get('autoplay') ?? 'false'),
    view: oneOf('view', VIEWS),
    theme: oneOf('theme', THEMES),
    from: span.from,
    to: isEmpty ? null : span.to,
  };
  return { attributes, problems };
}
