/** The sentences that the model checker understands, as patterns over normalized text. A pattern must match every word. */
import { READ_MODES } from '../../sim/settings/read-modes.ts';
import type { ConditionName } from '../../sim/conditions/index.ts';
import { CHECKS, type CommandArgs } from '../../sim/index.ts';
import type { EntryQuery, QueryGoal } from '../types.ts';
import { LEGACY_READ_MODE_PHRASES } from './legacy-phrases.ts';
import { normalize } from './normalization.ts';

type Field = 'server' | 'candidate' | 'index' | 'term' | 'lacking' | 'lackingTerm';
/** The numbers in a sentence. A rule reads only the fields that its patterns capture. */
type Numbers = Readonly<Record<Field, number>>;
type Rule = readonly [build: (numbers: Numbers) => QueryGoal, ...patterns: string[]];

const number = (field: Field): string => `(?<${field}>[1-9]\\d{0,6})`;
const entry = (noun: string, index: Field, term: Field): string =>
  `${noun} ${number(index)}(?: (?:of |from |with )?term ${number(term)})?`;

const SERVER = `s${number('server')}`;
const SERVER_OR_ANY = `(?:${SERVER}|server)`;
const CANDIDATE = `s${number('candidate')}`;
const BE = '(?:be |get |become )?';
const IN_TERM = `(?: (?:in |for |of )?term ${number('term')})?`;
const ENTRY = entry('entry', 'index', 'term');
const INDEX = `index ${number('index')}`;
/** Only an existing entry can be lost or overwritten, so in those questions "index 2" means the same as "entry 2". */
const EXISTING = entry('(?:entry|index)', 'index', 'term');
const LACKING = `(?: without ${entry('(?:entry|index)', 'lacking', 'lackingTerm')})?`;
const ELECTED = `${BE}elected(?: as)?(?: new)?(?: leader)?`;
const WINS = `(?:win(?: election)?|(?:be )?lead|(?:be |become )?(?:new )?leader|${ELECTED})`;
const WINS_NEXT = `(?:win next election|(?:be|become) next (?:leader|server to win election)|(?:win|${ELECTED}) (?:next|in next election))`;
const COMMITTED_ENTRY = '(?:any |some )?committed (?:entry|data|write|command)';
const OVERWRITTEN = `${BE}(?:overwritten|rolled back)`;
const TWO_LEADERS = '(?:two|multiple|more than one) leader';
const SAME_TERM = '(?:in|for) (?:one |same |single )?term';
const SAME_TIME = '(?: at same time| at once| simultaneously)?';
const STALE_READ =
  '(?:stale read|read be stale|(?:client )?(?:read|get|sees?) stale (?:value|data)|read returns? stale (?:value|data))';

/** Matches phrases such as "split vote", "there be split vote" and "split vote happen". */
const exists = (noun: string): string =>
  `(?:(?:there be|there|(?:(?:we|cluster|raft) )?(?:have|get)) )?${noun}(?: happen| exists?)?`;
const broken = (property: string): string[] => [
  `${property} ${BE}(?:broken|break)`,
  `(?:break|not) ${property}`,
  exists(`${property} violation`),
];
/** Matches a name with or without its spaces: "log matching", "logmatching". */
const nameOf = (...spellings: string[]): string =>
  `(?:${spellings
    .map((spelling) =>
      normalize(spelling)
        .replace(/[^a-z' ]/g, '\\$&')
        .replaceAll(' ', ' ?'),
    )
    .join('|')})`;

const aboutEntry =
  (kind: EntryQuery['kind']) =>
  (numbers: Numbers): QueryGoal => ({ kind, ...numbers });
const condition = (name: ConditionName, args: CommandArgs = {}): QueryGoal => ({
  kind: 'condition',
  condition: { name, args },
});
const atServer =
  (name: ConditionName) =>
  (numbers: Partial<Numbers>): QueryGoal =>
    condition(name, { server: 0, ...numbers });

const RULES: readonly Rule[] = [
  [aboutEntry('entryLost'), `${EXISTING} ${BE}lost`, `(?:we )?lose ${EXISTING}`],
  [
    aboutEntry('entryOverwritten'),
    `${EXISTING} ${OVERWRITTEN}(?: (?:on|at|from) ${SERVER})?`,
    `(?:${SERVER_OR_ANY} )?overwrite (?:its )?${EXISTING}`,
    `${SERVER_OR_ANY} lose (?:its )?${EXISTING}`,
    `${SERVER}'s ${EXISTING} ${OVERWRITTEN}`,
  ],
  [
    aboutEntry('entryCommitted'),
    `${ENTRY} ${BE}committed(?: by ${SERVER})?`,
    `(?:${SERVER_OR_ANY} )?commit ${ENTRY}`,
    `${SERVER} as leader advance commit ?index to cover ${ENTRY}`,
  ],
  [aboutEntry('entryApplied'), `${ENTRY} ${BE}applied(?: (?:by|on|at) ${SERVER})?`, `${SERVER_OR_ANY} apply ${ENTRY}`],
  [
    atServer('commits'),
    `${INDEX} ${BE}committed`,
    `${SERVER_OR_ANY} commit ${INDEX}`,
    `(?:${SERVER}(?:'s)? )?commit ?index reach(?:es)? ${number('index')}`,
    `${SERVER_OR_ANY} advances? (?:its )?commit ?index to ${number('index')}`,
  ],
  [() => ({ kind: 'committedLost' }), `${COMMITTED_ENTRY} ${BE}lost`, `(?:we )?lose ${COMMITTED_ENTRY}`],
  [() => ({ kind: 'committedOverwritten' }), `${COMMITTED_ENTRY} ${OVERWRITTEN}`, `overwrite ${COMMITTED_ENTRY}`],

  [(numbers) => ({ kind: 'wins', ...numbers }), `${SERVER} ${WINS}${IN_TERM}${LACKING}`],
  [(numbers) => ({ kind: 'wins', ...numbers, next: true }), `${SERVER} ${WINS_NEXT}${IN_TERM}${LACKING}`],
  [atServer('leaderElected'), `server ${WINS}`, `(?:new )?leader ${BE}elected`, 'elect (?:new )?leader'],
  [
    (numbers) => ({ kind: 'votes', ...numbers }),
    `${SERVER} (?:vote for|(?:grants?|gives?) (?:its )?vote to) ${CANDIDATE}${IN_TERM}`,
    `${CANDIDATE} (?:get|receives?) vote (?:from|of) ${SERVER}${IN_TERM}`,
    `${CANDIDATE} (?:get|receives?) ${SERVER}'s vote${IN_TERM}`,
  ],
  [atServer('startsElection'), `${SERVER_OR_ANY} (?:be|become) candidate`],
  [atServer('asksFirst'), `${SERVER_OR_ANY} (?:(?:be|become) pre candidate|(?:start|sends?) pre ?vote(?: round)?)`],
  [() => condition('membersChange'), `(?:membership|configuration) change ${BE}committed`],
  [() => condition('voteSplits'), exists('split vote'), `vote ${BE}split`],
  [() => condition('candidateTimesOut'), 'candidate start over'],
  [
    () => condition('twoLeaders'),
    exists('split ?brain'),
    `${exists(TWO_LEADERS)}${SAME_TIME}`,
    `two server (?:lead|be leader)${SAME_TIME}`,
    'two server lead at same time each in its own term',
  ],
  [
    () => ({ kind: 'breaks', property: 'electionSafety' }),
    `(?:one |same |single )?term (?:have )?${TWO_LEADERS}`,
    `${exists(TWO_LEADERS)}(?: ${BE}elected)? ${SAME_TERM}`,
    `two server ${WINS} ${SAME_TERM}`,
  ],
  [
    (numbers) => condition('termReaches', numbers),
    `term ${number('term')} ${BE}reached`,
    `term reach(?:es)? ${number('term')}`,
  ],
  [atServer('serverCrashes'), `${SERVER_OR_ANY} (?:fail|fails|failing|go down|goes down|going down|${BE}crashed)`],
  [atServer('serverRestarts'), `${SERVER_OR_ANY} ${BE}restarted`],

  [
    () => ({ kind: 'breaks', property: 'any' }),
    ...broken('(?:(?:any |some )?(?:safety )?(?:property|invariant)|safety|anything)'),
  ],
  ...CHECKS.map(({ id, label }): Rule => [
    () => ({ kind: 'breaks', property: id }),
    ...broken(`${nameOf(label, id)}(?: property)?`),
  ]),
  [() => ({ kind: 'staleRead' }), exists(STALE_READ)],
  ...READ_MODES.map(({ id, label, how }): Rule => [
    () => ({ kind: 'staleRead', way: id }),
    `${exists(STALE_READ)} (?:${nameOf(how, LEGACY_READ_MODE_PHRASES[id])}|(?:by|with|using) ${nameOf(id, label)})`,
  ]),
];

const COMPILED = RULES.flatMap(([build, ...patterns]) =>
  patterns.map((pattern) => ({ build, pattern: new RegExp(`^${pattern}$`) })),
);

/** Every word of the patterns, for spelling suggestions. */
export const VOCABULARY: readonly string[] = [
  ...new Set(COMPILED.flatMap(({ pattern }) => pattern.source.replace(/<\w+>/g, '').match(/[a-z]{2,}/g) ?? [])),
];

export function matchGrammar(normalized: string): QueryGoal | null {
  for (const { build, pattern } of COMPILED) {
    const match = pattern.exec(normalized);
    if (match === null) continue;
    const captured = Object.entries<string | undefined>(match.groups ?? {}).filter(
      ([, digits]) => digits !== undefined,
    );
    return build(Object.fromEntries(captured.map(([field, digits]) => [field, Number(digits)])) as Numbers);
  }
  return null;
}
