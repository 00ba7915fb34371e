/** What a scenario file may say. Steps come from the registries: a new command, verb or expectation is here at once. */
import * as v from 'valibot';
import { MUTANT_IDS } from '../../../raft/mutants/index.ts';
import { DEFAULT_READ_MODE, optionsRequiredBy, READ_MODE_IDS } from '../../../sim/settings/read-modes.ts';
import { type ConditionName, findCondition, CONDITIONS } from '../../../sim/conditions/index.ts';
import { COMMANDS, OPTIONS, PRESETS, type SettingDefinition, SETTINGS } from '../../../sim/index.ts';
import { formatList } from '../../../sim/util/english.ts';
import { showValue } from '../../../sim/util/validation.ts';
import { EXPECTATIONS } from '../expectations/index.ts';
import type { ExpectationDefinition } from '../expectations/define.ts';
import type { ScenarioVerb } from '../verbs/define.ts';
import { VERBS } from '../verbs/index.ts';
import { argEntries, type Parameterized } from './args.ts';
import { STORY_LIMITS } from './limits.ts';
import { logSchema, withLogForCurrentTerm } from '../values/log-terms.ts';
import { unknownNameMessage } from '../values/suggestions.ts';
import { expandShorthand, SHORTHAND_PATTERN } from './shorthand.ts';
import {
  labelSchema,
  MAX_NUMBER,
  lineSchema,
  listSchema,
  MAX_DURATION_MS,
  millisecondsSchema,
  toMilliseconds,
  numberSchema,
  proseSchema,
  lenientSchema,
  serverSchema,
  objectSchema,
  recordSchema,
  integerSchema,
  keywordSchema,
  booleanSchema,
} from '../values/schemas.ts';

/** How long a step waits for a condition where the file does not say: ten seconds. */
export const DEFAULT_WITHIN = 10_000;

interface StepKind extends Parameterized {
  readonly help: string;
}
/** Scripts say which server they add. Since it is always the next one, the command itself need not be told. */
const ADDED = { name: 'server', type: 'target', label: 'Server', zero: 'the next one' } as const;
/** Everything that `do` may name. */
export const STEP_KINDS: readonly StepKind[] = [
  ...COMMANDS.map(({ id, params, help }) => ({ id, params: id === 'addServer' ? [ADDED, ...params] : params, help })),
  ...(VERBS as readonly ScenarioVerb[]),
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
    if (expected === 'Object') return `${what} must be an object in { }, not “${showValue(input)}”.`;
    return input === undefined ? `${what} needs “${key}”.` : unknownNameMessage(`${what}: there is no`, input, words);
  };
  return v.variant(key, kinds as unknown as Parameters<typeof v.variant>[1], problem as never) as v.GenericSchema;
}

export const expectSchema = described(
  'Facts that must hold.',
  objectSchema(
    '“expect”',
    Object.fromEntries(
      (EXPECTATIONS as readonly ExpectationDefinition[]).map(({ id, schema }) => [id, optional(schema)]),
    ),
  ),
);

/** Names that released scenario files use, with the condition that each one stands for. */
export const RENAMED_CONDITIONS: ReadonlyMap<string, ConditionName> = new Map([['splitVote', 'candidateTimesOut']]);

const conditionSchema = (name: string, description: string, condition: Parameterized): v.GenericSchema =>
  objectSchema(`The condition “${name}”`, {
    condition: described(description, v.literal(name)),
    ...argEntries(condition),
    within: optional(
      described(`${DEFAULT_WITHIN} where not said.`, millisecondsSchema('“within”', 0.001, MAX_DURATION_MS)),
    ),
  });

export const whenSchema = described(
  'Waits until this comes true, for at most “within” milliseconds.',
  oneOf(
    'A condition',
    'condition',
    CONDITIONS.map(({ id }) => id),
    [
      ...CONDITIONS.map((condition) => conditionSchema(condition.id, `Until ${condition.label}.`, condition)),
      ...[...RENAMED_CONDITIONS].map(([name, id]) =>
        conditionSchema(name, `The former name of “${id}”.`, findCondition(id)!),
      ),
    ],
  ),
);

const answer = objectSchema('An answer', {
  text: lineSchema('An answer', STORY_LIMITS.answer),
  right: optional(described('At least one answer is right.', booleanSchema('“right”'))),
  because: optional(proseSchema('“because”', STORY_LIMITS.because)),
});
export const askSchema = described(
  'To be answered before one goes on.',
  objectSchema('“ask”', {
    question: lineSchema('A question', STORY_LIMITS.question),
    answers: listSchema('“answers”', answer, STORY_LIMITS.answers),
    until: optional(
      described(
        'The label of the step that decides it; the next that says something where not said.',
        labelSchema('“until”'),
      ),
    ),
  }),
);

/** What every step may say, whatever it does. */
const said = {
  note: optional(described('What there is to see.', proseSchema('A note', STORY_LIMITS.note))),
  ask: optional(askSchema),
  label: optional(
    described('What lessons call the moment just after it, such as "third-yes".', labelSchema('A label')),
  ),
  expect: optional(expectSchema),
};
const waits = {
  at: optional(described('Waits until this time, in milliseconds.', millisecondsSchema('“at”', 0, MAX_DURATION_MS))),
  n: optional(described('After so many events at that very time.', integerSchema('“n”', 0, MAX_NUMBER))),
  after: optional(
    described('Waits so many milliseconds after the step before.', millisecondsSchema('“after”', 0, MAX_DURATION_MS)),
  ),
  when: optional(whenSchema),
};

export const stepSchema = lenientSchema(
  oneOf(
    'A step',
    'do',
    STEP_KINDS.map(({ id }) => id),
    [
      objectSchema('A step without “do”', { do: optional(v.never()), ...waits, ...said }),
      ...STEP_KINDS.map((kind) =>
        objectSchema(`“${kind.id}”`, {
          ...waits,
          do: described(kind.help, v.literal(kind.id)),
          ...argEntries(kind),
          ...said,
        }),
      ),
    ],
  ),
  expandShorthand,
  v.looseObject({ do: SHORTHAND_PATTERN }),
);

/** Where the words of a dial do not say what it counts. */
const IN_UNITS = {
  ms: ' In milliseconds.',
  perMille: ' In parts per thousand.',
  perSecond: ' Times a second.',
  count: '',
  entries: '',
} as const satisfies Record<SettingDefinition['unit'], string>;

const settingsSchema = objectSchema(
  '“dials”',
  Object.fromEntries(
    SETTINGS.map(({ id, label, unit, min, max, words }) => {
      const value = unit === 'ms' ? milliOf(label, min, max) : integerSchema(label, min, max);
      return [id, optional(described(`${words}${IN_UNITS[unit]}`, value))];
    }),
  ),
);
function milliOf(label: string, min: number, max: number) {
  return millisecondsSchema(label, toMilliseconds(min), toMilliseconds(max));
}

const initialSchema = recordSchema(
  '“initial”',
  serverSchema('A server'),
  lenientSchema(
    objectSchema('A server’s beginning', {
      currentTerm: integerSchema('“currentTerm”', 0, 1_000_000),
      votedFor: optional(v.nullable(serverSchema('“votedFor”'))),
      log: optional(logSchema('A log')),
    }),
    withLogForCurrentTerm,
  ),
  '{ "S1": { "currentTerm": 1 } }',
);

const optionEntries = Object.fromEntries(
  OPTIONS.map(({ id, help, default: usual }) => [
    id,
    optional(described(`${help} ${usual ? 'True' : 'False'} where not said.`, booleanSchema(`“${id}”`))),
  ]),
);

export const clusterSchema = objectSchema('“cluster”', {
  simulatorVersion: optional(
    described('What the file was made with.', integerSchema('“simulatorVersion”', 1, 1_000_000)),
  ),
  servers: optional(described('5 where not said.', integerSchema('“servers”', 1, 51))),
  seed: optional(described('All chance comes from it; 1 where not said.', integerSchema('“seed”', 0, 0xffff_ffff))),
  clock: optional(
    described('manual: nothing happens that no step does.', keywordSchema('The clock', ['auto', 'manual'])),
  ),
  preset: optional(
    described(
      'Sets several options to resemble a known system, without modeling it fully. Options given next to it override it.',
      keywordSchema(
        'The preset',
        PRESETS.map(({ id }) => id),
      ),
    ),
  ),
  ...optionEntries,
  reads: optional(
    described(
      `How clients read; ${DEFAULT_READ_MODE} where not said. With lease, the options ${formatList(Object.keys(optionsRequiredBy('lease')), 'and')} are true where not said.`,
      keywordSchema('“reads”', READ_MODE_IDS),
    ),
  ),
  maxEntries: optional(
    described('Entries in one message at most; 64 where not said.', integerSchema('“maxEntries”', 1, 10_000)),
  ),
  writeJitter: optional(
    described('A disk write takes up to so many microseconds longer.', integerSchema('“writeJitter”', 0, 1_000_000)),
  ),
  askWithin: optional(
    described(
      'A candidate asks within so many microseconds, while its disk writes its term.',
      integerSchema('“askWithin”', 0, 1_000_000),
    ),
  ),
  unsafe: optional(
    described('Rules that are switched off.', listSchema('“unsafe”', keywordSchema('A rule', MUTANT_IDS), 50)),
  ),
  dials: optional(settingsSchema),
  initial: optional(described('Servers that begin with a term, a vote, a log.', initialSchema)),
});

const texts = (label: string) => proseSchema(label, 4000);
export const fileSchema = v.pipe(
  objectSchema('A scenario', {
    $schema: optional(described('Where editors find this schema.', proseSchema('“$schema”', 1000))),
    raftarium: described('The version of this format.', numberSchema(v.literal(1, versionProblem))),
    title: lineSchema('The title', STORY_LIMITS.title),
    goal: optional(described('What one will have seen.', texts('The goal'))),
    misconception: optional(described('Continues “Many think ...”.', texts('The misconception'))),
    correction: optional(described('Why that is wrong, and what is true.', texts('The correction'))),
    minutes: optional(integerSchema('“minutes”', 0, 1000)),
    sections: optional(described('Such as "§5.4.2".', listSchema('“sections”', lineSchema('A section', 80), 20))),
    tasks: optional(described('What the reader does.', listSchema('“tasks”', lineSchema('A task', 500), 20))),
    teacher: optional(described('For whoever teaches it.', texts('“teacher”'))),
    shows: optional(described('How its end is best drawn.', keywordSchema('“shows”', ['tape', 'logs']))),
    cluster: optional(clusterSchema),
    steps: listSchema('“steps”', stepSchema, 10_000),
    expect: optional(expectSchema),
  }),
  v.title('A scenario of Raftarium'),
);

function versionProblem({ input }: { readonly input: unknown }): string {
  if (typeof input === 'number' && input > 1) {
    return `The format has version ${showValue(input)}; this page reads version 1. Reload it to get a newer one.`;
  }
  return `“raftarium” must be 1, the version of this format, not “${showValue(input)}”.`;
}
