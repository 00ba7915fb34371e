import { useMemo } from 'react';
import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { Button } from '../../../kit/controls/index.ts';
import { hasWorkingLeader, whyQuestionText } from '../../../../narration/index.ts';
import { actions, useStore, type Explanation, type ExplanationQuery, type State } from '../../../store/index.ts';
import styles from './WhyTab.module.css';

/** Nobody leads a majority. */
const selectNobodyLeads = (state: State) => !hasWorkingLeader(state);

/** An entry that a follower needs and its leader has dropped, as "leader index"; '' for none. */
function selectUnsent({ servers }: State): string {
  for (const { id, status, role, nextIndex, snapshotIndex } of servers.slice(1)) {
    if (status !== 'up' || role !== 'leader') continue;
    const needed = nextIndex.find((next, server) => server !== 0 && server !== id && next <= snapshotIndex);
    if (needed !== undefined) return `${id} ${needed}`;
  }
  return '';
}

const selectChanges = ({ members }: State) => members.change !== null || members.step !== null;

/** The selected server, if its votes and copies do not count; 0 for none. */
const selectVoteless = ({ selection, servers }: State) =>
  selection.kind === 'server' && /learner|none/.test(servers[selection.server]?.standing ?? '') ? selection.server : 0;

/** The selected server, if it goes by other members than the leader of the newest term; 0 for none. */
function selectStray({ selection, servers, members: { configurationByServer } }: State): number {
  if (selection.kind !== 'server') return 0;
  const leaders = servers.slice(1).filter(({ status, role }) => status !== 'down' && role === 'leader');
  const [leader] = leaders.sort((a, b) => b.currentTerm - a.currentTerm);
  return leader !== undefined && configurationByServer[leader.id] !== configurationByServer[selection.server]
    ? selection.server
    : 0;
}

/** The client that has waited longest, while a read waits at some server; 0 for none. Reads pass too quickly while it plays. */
function selectWaiting({ playing, servers, clients }: State): number {
  if (playing || !servers.slice(1).some(({ reads }) => reads !== undefined)) return 0;
  return clients.find(({ outcome }) => outcome === 'pending')?.client ?? 0;
}

interface Props {
  /** What was asked already. */
  readonly asked: ExplanationQuery | null;
  /** What the story above says anyway. */
  readonly absence: Explanation['diagnosis'];
}

/** What everybody asks at such a moment, whatever is selected. */
export function SuggestedQuestions({ asked, absence }: Props) {
  const nobodyLeads = useStore(selectNobodyLeads);
  const unsent = useStore(selectUnsent);
  const changes = useStore(selectChanges);
  const voteless = useStore(selectVoteless);
  const stray = useStore(selectStray);
  const waiting = useStore(selectWaiting);
  const questions = useMemo(() => {
    const [server, index] = unsent.split(' ').map(Number);
    const all: ExplanationQuery[] = [];
    if (nobodyLeads) all.push({ about: 'leader' });
    if (unsent !== '') all.push({ about: 'unsent', server: server!, index: index! });
    if (changes) all.push({ about: 'change' });
    if (voteless !== 0) all.push({ about: 'voter', server: voteless });
    if (stray !== 0) all.push({ about: 'members', server: stray });
    if (waiting !== 0) all.push({ about: 'client', client: waiting });
    return all;
  }, [nobodyLeads, unsent, changes, voteless, stray, waiting]);
  const isCannotSend = absence?.kind === 'compacted' && absence.leads;
  return questions
    .filter(({ about }) => about !== asked?.about && !(about === 'unsent' && isCannotSend))
    .filter(({ about }) => !(about === 'client' && absence?.kind === 'noAnswer'))
    .map((question) => (
      <Button key={question.about} className={styles.ask} onClick={() => actions.askWhy(question)}>
        <NarrationText parts={whyQuestionText(question)} />
      </Button>
    ));
}
