/** Reads a question as people type it. Text with any word that is not understood is rejected, with suggestions. */
import { parseJson } from '../../formats/scenario/file/json-parser.ts';
import { formatList } from '../../sim/util/english.ts';
import type { ModelCheckQuery, QueryGoal } from '../types.ts';
import { matchQuery } from './clauses.ts';
import { normalize } from './normalization.ts';
import { suggestionsFor } from './suggestions.ts';

type ParsedQuery =
  | { readonly ok: true; readonly query: ModelCheckQuery }
  | { readonly ok: false; readonly problem: string; readonly suggestions?: readonly string[] };

const MAX_LENGTH = 10_000;
const MAX_QUOTED = 80;

/** Explanations for kinds of questions that the model checker does not answer. The first match is shown. */
const HINTS: readonly (readonly [RegExp, string])[] = [
  [/\b(?:s|entry |index |term )0\b/, 'Servers, log indexes and terms are numbered from 1.'],
  [
    /\b(?:safe|durable|survives?)\b/,
    'To check that an entry is safe, ask whether it can be lost and use --cannot instead of --can.',
  ],
  [
    /\b(?:not|never|no|nobody|none|cannot|cant|fails? to)\b|n't\b|\blose(?: election|$)/,
    'Anything can fail to happen, because every message may be lost. To check that something never happens, ask for it with --cannot.',
  ],
  [
    /\b(?:must|always|will|would|should|guaranteed)\b/,
    'It checks whether something can happen in some run, not whether it happens in every run.',
  ],
  [/^(?:who|which|what|when|why|how)\b/, 'It answers only yes-or-no questions.'],
  [
    /\b(?:if|when|while|after|unless|until|before|without)\b/,
    'A question can have two kinds of clauses: “while S1 is down”, and “before” with a condition of “Run until”.',
  ],
  [/\b(?:and|or|both|then)\b/, 'Ask one question at a time.'],
];

export function parseQuery(typed: string): ParsedQuery {
  if (typed.length > MAX_LENGTH) return { ok: false, problem: `A question has ${MAX_LENGTH} characters at most.` };
  if (typed.includes('{')) return readExpectation(typed);
  const normalized = normalize(typed);
  const query = matchQuery(normalized);
  if (query !== null) return { ok: true, query };
  const hint = HINTS.find(([pattern]) => pattern.test(normalized))?.[1];
  const problem = hint === undefined ? rejection(typed) : `${rejection(typed)} ${hint}`;
  return { ok: false, problem, suggestions: suggestionsFor(normalized) };
}

function rejection(typed: string): string {
  const text = typed.trim().replace(/\s+/g, ' ');
  const quoted = text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text;
  return `The model checker does not understand “${quoted}”.`;
}

/** An `expect` object of a scenario file, which takes the same clauses as any other question. */
function readExpectation(typed: string): ParsedQuery {
  const start = typed.indexOf('{');
  const end = typed.lastIndexOf('}') + 1 || typed.length;
  const json = parseJson(typed.slice(start, end));
  if (!json.ok) {
    const example = 'Write it as in a scenario file: {"leader": "S3"}.';
    return { ok: false, problem: `The expectation is not valid. ${json.problems[0]!.problem} ${example}` };
  }
  const expect = { ...(json.value as Record<string, unknown>) };
  function matchMain(main: string): QueryGoal | null {
    if (/^\{ \}(?: come true| holds?)?$/.test(main)) return { kind: 'expect', expect, not: false };
    return /^(?:not \{ \}|\{ \} fails?)$/.test(main) ? { kind: 'expect', expect, not: true } : null;
  }
  const query = matchQuery(normalize(`${typed.slice(0, start)} {} ${typed.slice(end)}`), matchMain);
  if (query !== null) return { ok: true, query };
  const forms = ['{...}', 'not {...}', '{...} before S1 crashes'].map((form) => `“${form}”`);
  return { ok: false, problem: `${rejection(typed)} Ask about one expectation, as in ${formatList(forms, 'or')}.` };
}
