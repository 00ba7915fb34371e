import type { PendingDecision } from '../../../components/quorum/pending-decisions.ts';
import { QuorumGrid } from '../../../components/quorum/QuorumGrid.tsx';
import { quorumGridRows } from '../../../components/quorum/rows.ts';
import { RuleCard } from '../../../components/rules/FiredRuleCards.tsx';
import { type QuorumRow, quorumRows } from '../../../../narration/index.ts';
import { PanelSection, SelectionTitle } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';

const labels = {
  entry: (index: number) => `Who must agree to entry ${index}?`,
  election: (server: number, term: number) => `Who must vote for ${sidePanelText.server(server)} in term ${term}?`,
  agreed: {
    entry: (index: number) => `Who agreed to entry ${index}?`,
    election: (server: number, term: number) => `Who voted for ${sidePanelText.server(server)} in term ${term}?`,
  },
  majority: 'A majority of the members.',
  both: 'Both groups, each with its own majority.',
  bothRule: 'JC-1 · Changing the members (§6)',
  groups: { all: '', old: 'old', new: 'new' },
  has: (have: number, of: number, what: string) => `${have} of all ${of} ${what}.`,
  notEnough: (needed: number, group: string, what: string) =>
    `That is not enough: ${needed} of the ${group} members must ${what} too.`,
  needsEach: (done: string, each: readonly string[], what: string) =>
    `${done} when ${each.join(' and ')} members ${what}.`,
  ofGroup: (needed: number, group: string) => `${needed} of the ${group}`,
  hold: (index: number) => ({ they: `hold entry ${index}`, must: 'hold it', done: `Entry ${index} is committed` }),
  vote: (server: number) => ({
    they: `vote for ${sidePanelText.server(server)}`,
    must: 'vote for it',
    done: `${sidePanelText.server(server)} leads`,
  }),
} as const;

interface Props {
  readonly decision: PendingDecision;
  /** In the card of a thing; else it heads the panel. */
  readonly isPart?: boolean;
  /** It has been decided. */
  readonly isDone?: boolean;
}

/** The groups that decide, and who of them has agreed. */
export function QuorumSection({ decision, isPart = false, isDone = false }: Props) {
  const { kind, server, term, index, configuration, agreed } = decision;
  const asks = isDone ? labels.agreed : labels;
  const title = kind === 'commit' ? asks.entry(index) : asks.election(server, term);
  const isJoint = configuration.outgoing.length > 0;
  const lead = isJoint ? labels.both : labels.majority;
  const grid = (
    <>
      <QuorumGrid label={title} rows={quorumGridRows(configuration, agreed, term)} />
      {isJoint && <JointQuorumNote {...decision} />}
    </>
  );
  if (isPart) {
    return (
      <PanelSection title={title} note={lead}>
        {grid}
      </PanelSection>
    );
  }
  return (
    <>
      <SelectionTitle title={title} lead={lead} />
      {grid}
    </>
  );
}

/** JC-1: that most of all servers agree is what most people take for enough. */
function JointQuorumNote({ kind, server, index, configuration, agreed }: PendingDecision) {
  const rows = quorumRows(configuration, agreed);
  const lacking = rows.filter((row) => row.agreed.length < row.needed);
  if (lacking.length === 0) return null;
  const all = new Set(rows.flatMap(({ members }) => members));
  const have = [...all].filter((id) => agreed.includes(id)).length;
  const { they, must, done } = kind === 'commit' ? labels.hold(index) : labels.vote(server);
  const [first] = lacking;
  return (
    <RuleCard rule="JC-1" title={labels.bothRule}>
      {lacking.length === 1 && have * 2 > all.size
        ? `${labels.has(have, all.size, they)} ${labels.notEnough(first!.needed, labels.groups[first!.group], must)}`
        : labels.needsEach(done, rows.map(neededOf), must)}
    </RuleCard>
  );
}

const neededOf = ({ needed, group }: QuorumRow): string => labels.ofGroup(needed, labels.groups[group]);
