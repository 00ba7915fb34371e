/** What differs between two branches, in words. */
import type { BranchComparisonResult, BranchDifference } from '../../history/index.ts';
import { type DifferenceMessages, DIFFERENCE_TEXT } from './difference-text.ts';
import { type RichText, S, say } from '../core/parts.ts';

export interface DifferenceText {
  /** "S4 role", "S3, S5 known leader", "In flight" */
  readonly what: RichText;
  readonly a: RichText;
  readonly b: RichText;
}

export function differenceText(
  { what, servers, a, b }: BranchDifference,
  words: DifferenceMessages = DIFFERENCE_TEXT,
): DifferenceText {
  const kind = words.kinds[what];
  const names: RichText = servers.flatMap((id, i) => (i === 0 ? [S(id)] : [', ', S(id)]));
  return {
    what: servers.length === 0 ? say`${kind.what}` : say`${names} ${kind.what}`,
    a: kind.value(a),
    b: kind.value(b),
  };
}

/** What a server is in the other branch, `value` being `a` or `b` of the difference: "Branch 1: known leader S4". */
export function otherBranchText(
  branch: number,
  what: BranchDifference['what'],
  value: string | number,
  words: DifferenceMessages = DIFFERENCE_TEXT,
): string {
  return words.otherwise(branch, what, words.kinds[what].value(value));
}

/** "Same in both branches: terms, votes cast and logs."; '' when nothing is. */
export function sameInBothText({ same }: BranchComparisonResult, words: DifferenceMessages = DIFFERENCE_TEXT): string {
  return same.length === 0 ? '' : words.same(same.map((what) => words.kinds[what].same));
}

/** "The branches are identical at 1.285 s." Before the fork, a second sentence says when they diverge. */
export function noDifferenceText(
  { at, divergesAt }: BranchComparisonResult,
  words: DifferenceMessages = DIFFERENCE_TEXT,
): string {
  return at < divergesAt ? `${words.none(at)} ${words.part(divergesAt)}` : words.none(at);
}
