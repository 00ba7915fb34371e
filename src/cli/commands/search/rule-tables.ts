/** `search --rule all`: what each rule is needed for, as the tables of `docs/model-checker.md`. */
import { standardName } from '../../../formats/former-names.ts';
import { boundsText } from '../../../model-checker/bounds.ts';
import { type RuleNecessity, getRuleNecessity, worldAfter } from '../../../model-checker/index.ts';
import { RULES } from '../../../raft/catalog/index.ts';
import { MUTANT_IDS, MUTANT_RULES } from '../../../raft/mutants/index.ts';
import { searchToEnd } from './progress.ts';
import type { Terminal } from '../../terminal.ts';

export const describeEvidence = ({ scenario, file }: Exclude<RuleNecessity, { kind: 'search' }>): string =>
  scenario === null ? `\`src/${file}\`` : `the scenario \`${scenario}\``;

const row = (...cells: readonly (string | number)[]): string => `| ${cells.join(' | ')} |`;
const head = (title: string, ...cells: readonly string[]): string[] => [
  `## ${title}`,
  '',
  row(...cells),
  row(...cells.map(() => '---')),
];

const TITLES = {
  beyond: 'Needed for safety in runs that the model checker does not cover',
  progress: 'Not needed for the five safety properties',
} as const;

export function* printRuleTables(terminal: Terminal): Generator<string> {
  const needs = MUTANT_IDS.map((id) => ({
    rule: `${RULES[MUTANT_RULES[id]].name} (${MUTANT_RULES[id]}): \`${standardName(id)}\``,
    need: getRuleNecessity(id),
  }));
  yield* head(
    'Violations found by the model checker',
    'Disabled rule',
    'Violates',
    'Steps',
    'States',
    'Seconds',
    'Starting state',
    'Bounds',
  );
  for (const { rule, need } of needs) {
    if (need.kind !== 'search') continue;
    const { run, query, bounds } = need.problem;
    const {
      progress: { result, states },
      seconds,
    } = searchToEnd(worldAfter(run), query, bounds, terminal);
    const steps = result?.kind === 'found' ? result.witness.steps.length : 'none found';
    yield row(
      rule,
      need.property,
      steps,
      states.toLocaleString('en-US'),
      seconds.toFixed(1),
      need.from,
      boundsText(bounds),
    );
  }
  for (const kind of ['beyond', 'progress'] as const) {
    yield* ['', ...head(TITLES[kind], 'Disabled rule', 'Effect', 'Example')];
    for (const { rule, need } of needs) if (need.kind === kind) yield row(rule, need.why, describeEvidence(need));
  }
}
