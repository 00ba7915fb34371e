/** What a scenario file may say. Steps come from the registries: a new command, verb or expectation is here at once. */
import * as v from 'valibot';
import { MUTANT_IDS } from '../../raft/mutants.ts';
import { DEFAULT_WAY, WAY_IDS } from '../../sim/clients/ways.ts';
import { show } from '../../sim/commands/parse.ts';
import { type ConditionName, conditionNamed, CONDITIONS } from '../../sim/conditions/index.ts';
import { COMMANDS, type Dial, DIALS, OPTIONS, PRESETS } from '../../sim/index.ts';
import { EXPECTATIONS } from '../expectations/index.ts';
import type { ExpectationDefinition } from '../expectations/define.ts';
import type { Verb } from '../verbs/define.ts';
import { VERBS } from '../verbs/index.ts';
import { argEntries, type Declared } from './args.ts';
import { MOST } from './limits.ts';
import { logSchema, withLogForCurrentTerm } from './log-terms.ts';
import { unknownWord } from './nearest.ts';
import { readScript, SCRIPT } from './script.ts';
import {
  label,
  LARGEST,
  line,
  listOf,
  LONGEST,
  milli,
  milliseconds,
  number,
  prose,
  readAs,
  server,
  shape,
  table,
  whole,
  word,
  yesNo,
} from './values.ts';

/** How long a step waits for a condition where the file does not say: ten seconds. */
export const DEFAULT_WITHIN = 10_000;

interface StepKind extends Declared {
  readonly help: string;
}
/** Scripts say which server they add. Since it is always the next one, the command itself need not be told. */
const ADDED = { name: 'server', type: 'target', label: 'Server', zero: 'the next one' } as const;
/** Everything that `do` may name. */
export const STEP_KINDS: readonly StepKind[] = [
  ...COMMANDS.map(({ id, params, help }) => ({ id, params: id === 'addServer' ? [ADDED, ...params] : params, help })),
  ...(VERBS as readonly Verb[]),
];

const optional = v.exactOptional;
function described<S extends v.GenericSchema>(description: string, schema: S) {
  return v.pipe(schema, v.description(description));
}

/** Objects told apart by the word under `key`; `what` must not have the key at all in the one without a word. */
function oneOf(
  what: string,
  key: string,
  words: readonly string[],
  kinds: readonly v.GenericSchema[],
): v.GenericSchema {
  const problem = ({ expected, input }: v.VariantIssue): string => {
    if (expected === 'Object') return `${what} must be an object in { }, not “${show(input)}”.`;
    return input === undefined ? `${what} needs “${key}”.` : unknownWord(`${what}: there is no`, input, words);
  };
  return v.variant(key, kinds as unknown as Parameters<typeof v.variant>[1], problem as never) as v.GenericSchema;
}

export const expectSchema = described(
  'Facts that must hold.',
  shape(
    '“expect”',
    Object.fromEntries(
      (EXPECTATIONS as readonly ExpectationDefinition[]).map(({ id, schema }) => [id, optional(schema)]),
    ),
  ),
);

/** Names that released scenario files use, with the condition that each one stands for. */
export const RENAMED_CONDITIONS: ReadonlyMap<string, ConditionName> = new Map([['splitVote', 'candidateTimesOut']]);

const conditionSchema = (name: string, description: string, condition: Declared): v.GenericSchema =>
  shape(`The condition “${name}”`, {
    condition: described(description, v.literal(name)),
    ...argEntries(condition),
    within: optional(described(`${DEFAULT_WITHIN} where not said.`, milli('“within”', 0.001, LONGEST))),
  });

export const whenSchema = described(
  'Waits until this comes true, for at most “within” milliseconds.',
  oneOf(
    'A condition',
    'condition',
    CONDITIONS.map(({ id }) => id),
    [
      ...CONDITIONS.map((condition) => conditionSchema(condition.id, `Until ${condition.words.label}.`, condition)),
      ...[...RENAMED_CONDITIONS].map(([name, id]) =>
        conditionSchema(name, `The former name of “${id}”.`, conditionNamed(id)!),
      ),
    ],
  ),
);

const answer = shape('An answer', {
  text: line('An answer', MOST.answer),
  right: optional(described('At least one answer is right.', yesNo('“right”'))),
  because: optional(prose('“because”', MOST.because)),
});
export const askSchema = described(
  'To be answered before one goes on.',
  shape('“ask”', {
    question: line('A question', MOST.question),
    answers: listOf('“answers”', answer, MOST.answers),
    until: optional(
      described(
        'The label of the step that decides it; the next that says something where not said.',
        label('“until”'),
      ),
    ),
  }),
);

/** What every step may say, whatever it does. */
const said = {
  note: optional(described('What there is to see.', prose('A note', MOST.note))),
  ask: optional(askSchema),
  label: optional(described('What lessons call the moment just after it, such as "third-yes".', label('A label'))),
  expect: optional(expectSchema),
};
const waits = {
  at: optional(described('Waits until this time, in milliseconds.', milli('“at”', 0, LONGEST))),
  n: optional(described('After so many events at that very time.', whole('“n”', 0, LARGEST))),
  after: optional(described('Waits so many milliseconds after the step before.', milli('“after”', 0, LONGEST))),
  when: optional(whenSchema),
};

export const stepSchema = readAs(
  oneOf(
    'A step',
    'do',
    STEP_KINDS.map(({ id }) => id),
    [
      shape('A step without “do”', { do: optional(v.never()), ...waits, ...said }),
      ...STEP_KINDS.map((kind) =>
        shape(`“${kind.id}”`, {
          ...waits,
          do: described(kind.help, v.literal(kind.id)),
          ...argEntries(kind),
          ...said,
        }),
      ),
    ],
  ),
  readScript,
  v.looseObject({ do: SCRIPT }),
);

/** Where the words of a dial do not say what it counts. */
const IN_UNITS = {
  ms: ' In milliseconds.',
  perMille: ' In parts per thousand.',
  perSecond: ' Times a second.',
  count: '',
  entries: '',
} as const satisfies Record<Dial['unit'], string>;

const dialsSchema = shape(
  '“dials”',
  Object.fromEntries(
    DIALS.map(({ id, label, unit, min, max, words }) => {
      const value = unit === 'ms' ? milliOf(label, min, max) : whole(label, min, max);
      return [id, optional(described(`${words}${IN_UNITS[unit]}`, value))];
    }),
  ),
);
function milliOf(label: string, min: number, max: number) {
  return milli(label, milliseconds(min), milliseconds(max));
}

const initialSchema = table(
  '“initial”',
  server('A server'),
  readAs(
    shape('A server’s beginning', {
      currentTerm: whole('“currentTerm”', 0, 1_000_000),
      votedFor: optional(v.nullable(server('“votedFor”'))),
      log: optional(logSchema('A log')),
    }),
    withLogForCurrentTerm,
  ),
  '{ "S1": { "currentTerm": 1 } }',
);

const optionEntries = Object.fromEntries(
  OPTIONS.map(({ id, words, default: usual }) => [
    id,
    optional(described(`${words} ${usual ? 'True' : 'False'} where not said.`, yesNo(`“${id}”`))),
  ]),
);

export const clusterSchema = shape('“cluster”', {
  simulatorVersion: optional(described('What the file was made with.', whole('“simulatorVersion”', 1, 1_000_000))),
  servers: optional(described('5 where not said.', whole('“servers”', 1, 51))),
  seed: optional(described('All chance comes from it; 1 where not said.', whole('“seed”', 0, 0xffff_ffff))),
  clock: optional(described('manual: nothing happens that no step does.', word('The clock', ['auto', 'manual']))),
  preset: optional(
    described(
      'Sets several options to resemble a known system, without modeling it fully. Options given next to it override it.',
      word(
        'The preset',
        PRESETS.map(({ id }) => id),
      ),
    ),
  ),
  ...optionEntries,
  reads: optional(
    described(
      `How clients read; ${DEFAULT_WAY} where not said. With lease, the options leases, stickiness and checkQuorum are true where not said.`,
      word('“reads”', WAY_IDS),
    ),
  ),
  maxEntries: optional(
    described('Entries in one message at most; 64 where not said.', whole('“maxEntries”', 1, 10_000)),
  ),
  writeJitter: optional(
    described('A disk write takes up to so many microseconds longer.', whole('“writeJitter”', 0, 1_000_000)),
  ),
  askWithin: optional(
    described(
      'A candidate asks within so many microseconds, while its disk writes its term.',
      whole('“askWithin”', 0, 1_000_000),
    ),
  ),
  unsafe: optional(described('Rules that are switched off.', listOf('“unsafe”', word('A rule', MUTANT_IDS), 50))),
  dials: optional(dialsSchema),
  initial: optional(described('Servers that begin with a term, a vote, a log.', initialSchema)),
});

const texts = (label: string) => prose(label, 4000);
export const fileSchema = v.pipe(
  shape('A scenario', {
    $schema: optional(described('Where editors find this schema.', prose('“$schema”', 1000))),
    raftarium: described('The version of this format.', number(v.literal(1, versionProblem))),
    title: line('The title', MOST.title),
    goal: optional(described('What one will have seen.', texts('The goal'))),
    misconception: optional(described('Continues “Many think ...”.', texts('The misconception'))),
    correction: optional(described('Why that is wrong, and what is true.', texts('The correction'))),
    minutes: optional(whole('“minutes”', 0, 1000)),
    sections: optional(described('Such as "§5.4.2".', listOf('“sections”', line('A section', 80), 20))),
    tasks: optional(described('What the reader does.', listOf('“tasks”', line('A task', 500), 20))),
    teacher: optional(described('For whoever teaches it.', texts('“teacher”'))),
    shows: optional(described('How its end is best drawn.', word('“shows”', ['tape', 'logs']))),
    cluster: optional(clusterSchema),
    steps: listOf('“steps”', stepSchema, 10_000),
    expect: optional(expectSchema),
  }),
  v.title('A scenario of Raftarium'),
);

function versionProblem({ input }: { readonly input: unknown }): string {
  if (typeof input === 'number' && input > 1) {
    return `The format has version ${show(input)}; this page reads version 1. Reload it to get a newer one.`;
  }
  return `“raftarium” must be 1, the version of this format, not “${show(input)}”.`;
}
