/**
 * A question as people type it. It is compared with known phrases by its telling words, so case, articles and endings do not
 * matter. Nothing is guessed: to answer another question than the one asked would be worse than to refuse.
 */
import { WAYS } from '../sim/clients/ways.ts';
import type { ConditionDefinition } from '../sim/conditions/define.ts';
import { CONDITIONS } from '../sim/conditions/index.ts';
import { parseCondition } from '../sim/conditions/parse.ts';
import { listed } from '../sim/english.ts';
import { CHECKS, type CommandArgs, type Parsed } from '../sim/index.ts';
import { changes } from '../sim/spelling.ts';
import type { Question, Sought } from './types.ts';

type Read = Parsed<{ question: Question }>;
/** A question and the ways to say it. The first is the one to suggest. */
type Phrased = readonly [sought: Sought, ...phrases: string[]];

const LONGEST = 10_000;

export function readQuestion(typed: string): Read {
  if (typed.length > LONGEST) return { ok: false, problem: `A question has ${LONGEST} characters at most.` };
  const text = typed.trim();
  const whole = readSought(text);
  const [, first, second] = /^(.*\S)\s+(?:before|without)\s([^{}]*)$/is.exec(text) ?? [];
  if (whole.ok || first === undefined || second === undefined) return whole;
  const [sought, avoided] = [readSought(first), among(conditionsFor(second), second)];
  if (!sought.ok) return sought;
  if (!avoided.ok || avoided.question.kind !== 'condition') return avoided;
  return { ok: true, question: { ...sought.question, without: avoided.question.condition } };
}

function readSought(text: string): Read {
  const [, not, json] = /^(not\s*)?(\{.*)$/is.exec(text) ?? [];
  if (json === undefined) return among([...ownFor(text), ...conditionsFor(text)], text);
  try {
    return {
      ok: true,
      question: { kind: 'expect', expect: JSON.parse(json.replace(/[“”]/g, '"')), not: not !== undefined },
    };
  } catch {
    return {
      ok: false,
      problem: 'This begins like an expectation, but it is not JSON. Write it as in a scenario file: {"leader": "S3"}.',
    };
  }
}

function among(known: readonly Phrased[], text: string): Read {
  const typed = gist(text);
  const hit = known.find(([, ...phrases]) => phrases.some((phrase) => gist(phrase) === typed));
  if (hit !== undefined) return { ok: true, question: hit[0] };
  if (/\b(not|never|no|cannot)\b/i.test(text)) {
    return {
      ok: false,
      problem:
        'Anything can fail to happen, since every message may be lost. Ask “A before B” for runs without B, or put “not” before an expectation.',
    };
  }
  const distance = ([, ...phrases]: Phrased) =>
    Math.min(...phrases.map((phrase) => changes(typed.slice(0, 60), gist(phrase))));
  const ranked = known
    .map((one) => ({ phrase: `“${one[1]}”`, distance: distance(one) }))
    .sort((a, b) => a.distance - b.distance);
  const nearest = [...new Set(ranked.map(({ phrase }) => phrase))].slice(0, 3);
  return {
    ok: false,
    problem: `The search does not know the question “${text.slice(0, 80)}”. Did you mean ${listed(nearest, 'or')}?`,
  };
}

const FILLERS = new Set('a an the can could it happen that still ever is are be being get gets has have of'.split(' '));

const wordsOf = (text: string): readonly string[] =>
  text
    .toLowerCase()
    .replace(/\b(?:server|s)\s*s?(\d)/g, 's$1')
    .replace(/\bindex\b/g, 'entry')
    .match(/[\p{L}\d]+|(?<=\s)-|\.(?=\d)/gu) ?? [];

/** Without blanks, so that `leaderElected` and "a leader is elected" are the same. */
const gist = (text: string): string =>
  wordsOf(text.replace(/([a-z])([A-Z])/g, '$1 $2'))
    .filter((word) => !FILLERS.has(word))
    .map((word) => word.replace(/(?<=..)(ies|y|ing|es|ed|s|e)$/, '').replace(/\d$/, '$& '))
    .join('');

/** The server and the numbers in a text; where it has none, examples. */
function valuesIn(text: string): { server: number | undefined; index: number; term: number } {
  const words = wordsOf(text);
  const server = words.find((word) => /^s\d+$/.test(word));
  const [index = 2, term = 1] = words.filter((word) => /^\d+$/.test(word)).map(Number);
  return { server: server === undefined ? undefined : Number(server.slice(1)), index, term };
}

function ownFor(text: string): readonly Phrased[] {
  const { server = 3, index, term } = valuesIn(text);
  const lost = (what: string) => [`${what} be lost`, `lose ${what}`];
  const broken = (what: string) => [
    `${what} be broken`,
    `${what} violated`,
    `${what} break`,
    `break ${what}`,
    `violate ${what}`,
    `not ${what}`,
  ];
  const wins = ['win', 'win an election', 'lead', 'become leader', 'be leader', 'be elected'].map(
    (verb) => `S${server} ${verb}`,
  );
  const stale = ['a client read an old value', 'a client read a stale value', 'a stale read', 'a read be stale'];
  return [
    [{ kind: 'entryLost', index }, ...lost(`entry ${index}`)],
    [{ kind: 'entryLost', index, term }, ...lost(`entry ${index} of term ${term}`)],
    [{ kind: 'committedLost' }, ...lost('a committed entry')],
    [{ kind: 'wins', server }, ...wins],
    [{ kind: 'wins', server, lacking: index }, ...wins.map((phrase) => `${phrase} without entry ${index}`)],
    [
      { kind: 'breaks', property: 'any' },
      ...['a safety property', 'any property', 'a property', 'safety', 'anything'].flatMap(broken),
    ],
    [
      { kind: 'breaks', property: 'electionSafety' },
      'a term have two leaders',
      'two leaders in one term',
      'two leaders in a term',
    ],
    ...CHECKS.map(({ id, label }): Phrased => [
      { kind: 'breaks', property: id },
      ...broken(label),
      ...broken(`the ${label}`),
    ]),
    [{ kind: 'staleRead' }, ...stale],
    ...WAYS.map(({ id, how }): Phrased => [
      { kind: 'staleRead', way: id },
      ...stale.flatMap((phrase) => [`${phrase} ${how}`, `${phrase} by ${id}`]),
    ]),
  ];
}

/** By its sentence in "Run until", or by its name in scenario files with its values behind it. */
function conditionsFor(text: string): readonly Phrased[] {
  const { server = 0, index } = valuesIn(text);
  return (CONDITIONS as readonly ConditionDefinition[]).flatMap(({ id, params, words }) => {
    let all: readonly CommandArgs[] = [{}];
    for (const param of params) {
      const values =
        param.type === 'choice'
          ? param.choices
          : [param.name === 'server' ? server : param.type === 'integer' ? index : undefined];
      all = all.flatMap((args) =>
        values.map((value) => (value === undefined ? args : { ...args, [param.name]: value })),
      );
    }
    return all.flatMap((args): Phrased[] => {
      const parsed = parseCondition({ name: id, args });
      if (!parsed.ok) return [];
      const { condition } = parsed;
      const values = Object.entries(args)
        .map(([name, value]) => (name === 'server' ? (value ? `S${value}` : '') : value === 'any' ? '' : value))
        .join(' ');
      const commits =
        id === 'commits' ? [server ? `S${server} commit entry ${index}` : `entry ${index} be committed`] : [];
      return [
        [
          { kind: 'condition', condition },
          words.sentence(condition.args),
          `${id} ${values}`,
          `${words.label} ${values}`,
          ...commits,
        ],
      ];
    });
  });
}
