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

/** A caption with one of these words contradicts a check without any, but may agree with one that has such a word too. */
const NEGATIVE_WORD =
  /^(?:no|not|never|none|nothing|nobody|\w+n't|lacks?|lost|uncommitted|false|off|breaks|violate[sd]|broken|fails|0)$/;
const LONGER_DENIAL = /^(?:not yet|not any ?more|no longer)$/;

/** Whether the caption only says that the check is false. A sentence such as "No entry is lost." says more. */
function isDenial(check: readonly Token[], caption: string): boolean {
  const plain = caption.replaceAll(/["“”'‘’*_`]/g, '');
  // "No, it is only on A." answers a question.
  const [start = ''] = plain.split(/^\p{Ll}/u.test(plain) ? /[#(,;–—]| - / : /[#(]/);
  const phrase = start.trim().replace(/[.!]$/, '').toLowerCase();
  if (/(?:^|\bbe |\bis )false$/.test(phrase) || /^false\b/.test(plain)) return true;
  if (check.some(({ word }) => NEGATIVE_WORD.test(word))) return false;
  return NEGATIVE_WORD.test(phrase) || LONGER_DENIAL.test(phrase) || check.some(({ word }) => phrase === `not ${word}`);
}

/** Whether the caption was probably meant as part of its check, as in "check linearizable: false". */
export function isCaptionPartOfCheck(
  check: readonly Token[],
  caption: string,
  read: (tokens: readonly Token[]) => ParseResult<object>,
): boolean {
  const code = splitCaption(caption).code.replace(/^term\s*=?\s*(?=\d)/i, 'in term ');
  const words = code.length <= MAX_ARGUMENTS_LENGTH ? tokenize(code) : [];
  return changesMeaning(check, words, read) || isDenial(check, caption);
}

function changesMeaning(
  line: readonly Token[],
  words: readonly Token[],
  read: (tokens: readonly Token[]) => ParseResult<object>,
): boolean {
  const joined = read([...line, ...words]);
  return joined.ok && !deepEqual(joined, read(line));
}
