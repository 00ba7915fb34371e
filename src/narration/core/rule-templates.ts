/** How a rule is told from its values: by name, and by the first way whose values were all reported. */
import type { Facts } from '../../raft/core/reports.ts';
import type { RuleId } from '../../raft/catalog/index.ts';
import type { ServerId } from '../../raft/core/types.ts';
import type { RichText } from './parts.ts';

/** One way to tell it: the facts that it mentions, by name, and the sentences made from them in that order. */
export interface RuleTemplate {
  readonly facts: readonly string[];
  readonly say: (me: ServerId, ...values: readonly number[]) => RichText;
}

type Say<Names extends readonly string[]> = (me: ServerId, ...values: { [K in keyof Names]: number }) => RichText;

/** The names come first, so that the sentence has as many values as were named. */
export const template = <const Names extends readonly string[]>(
  facts: Names,
  tell: Say<Names>,
): readonly RuleTemplate[] => [{ facts, say: tell as RuleTemplate['say'] }];

export interface RuleTemplates {
  readonly acted?: readonly RuleTemplate[];
  readonly refused?: readonly RuleTemplate[];
}

type Book = Readonly<Partial<Record<RuleId, RuleTemplates>>>;

/** `all`, but first in the ways of `special`, for which a rule must have looked at more values. */
export function preferring(special: Book, all: Book): Book {
  const both = (Object.keys(special) as RuleId[]).map((rule) => {
    const [first, then] = [special[rule]!, all[rule]];
    const acted = [...(first.acted ?? []), ...(then?.acted ?? [])];
    return [rule, { acted, refused: [...(first.refused ?? []), ...(then?.refused ?? [])] }];
  });
  return { ...all, ...Object.fromEntries(both) };
}

/** `undefined` where no way has all its values. */
export function fillTemplate(ways: readonly RuleTemplate[] = [], me: ServerId, facts: Facts): RichText | undefined {
  const known = ways.find((one) => one.facts.every((name) => facts[name] !== undefined));
  return known?.say(me, ...known.facts.map((name) => facts[name]!));
}
