import { deepEqual } from '../../../sim/util/deep-equal.ts';
import type { ParseResult } from '../../../sim/util/validation.ts';
import type { Cast } from './cast.ts';
import { serverListSlot } from './server-slots.ts';
import { splitCaption, type Token, tokenize } from './tokens.ts';

const MAX_ARGUMENTS_LENGTH = 60;

/** Whether the caption was probably meant as part of its step, as in "replicate: B" or "write: x=5". */
export function isCaptionAmbiguous(
  step: readonly Token[],
  caption: string,
  { names }: Cast,
  read: (tokens: readonly Token[]) => ParseResult<object>,
): boolean {
  const words = caption.length <= MAX_ARGUMENTS_LENGTH ? tokenize(caption) : [];
  if (words.length === 0) return false;
  const isOnlyServers = serverListSlot(names).read(words, 0, {})[0]?.[1] === words.length;
  const isAssignment = words.length === 3 && words[1]!.word === '=';
  const isAmount = /^\d+( ?m?s)?$/.test(caption);
  return isOnlyServers || isAssignment || isAmount || changesMeaning(step, words, read);
}

const DENIAL = '(?:false|no|not|not yet|no longer|never|off|violated|broken|fails|0)';
/** A sentence can start with such a word, as in "No entry is lost." or "No, it is only on A." */
const DENIALS: readonly RegExp[] = [
  new RegExp(String.raw`^${DENIAL}[.!]?\s*(?:$|[#(])`, 'i'),
  new RegExp(String.raw`^${DENIAL}\s*(?:[,;–—]|- )`),
];

/** Whether the caption was probably meant as part of its check, as in "check linearizable: false". */
export function isCaptionPartOfCheck(
  check: readonly Token[],
  caption: string,
  read: (tokens: readonly Token[]) => ParseResult<object>,
): boolean {
  const { code } = splitCaption(caption);
  const words = code.length <= MAX_ARGUMENTS_LENGTH ? tokenize(code) : [];
  const completions = words[0]?.word === 'term' ? [...tokenize('in'), ...words] : words;
  return changesMeaning(check, completions, read) || DENIALS.some((denial) => denial.test(caption));
}

function changesMeaning(
  line: readonly Token[],
  words: readonly Token[],
  read: (tokens: readonly Token[]) => ParseResult<object>,
): boolean {
  const joined = read([...line, ...words]);
  return joined.ok && !deepEqual(joined, read(line));
}
