import type { ReactNode } from 'react';
import { FaultShape, MessageShape, TermBulletShape } from '../../../kit/glyphs/index.ts';
import { termColorSlot } from '../../../kit/term-colors.ts';
import type {
  ModelChoice,
  RunDiagramCluster,
  RunDiagramServer,
  RunDiagramStep,
} from '../../../store/model-checker/index.ts';
import styles from './StepDiagram.module.css';

/** In percent of a step's width: where a request leaves, where it arrives, and where its answer does. */
const [LEAVES, ARRIVES, RETURNS] = [20, 50, 80];

/** A message that stays in flight waits between the rows, and goes on from there in a later step. */
const IN_FLIGHT = <circle className={styles.late} r={4.5} />;
const beside = (from: number, to: number): number => from + Math.sign(to - from) / 2;

/** One step as a strip of a space-time diagram, as wide and as high as it is given room. `rows`: the servers of the run. */
export function StepDiagram(props: {
  readonly before: RunDiagramCluster;
  readonly step: RunDiagramStep;
  readonly rows: number;
}) {
  const { before, rows } = props;
  const { choice, messages, after } = props.step;
  const y = (row: number) => `${((row - 0.5) / rows) * 100}%`;
  const [request, answer] = messages;
  const isLate = choice.do === 'arrive' || choice.do === 'duplicate';
  const changesAt = (id: number) => (id === answer?.to ? RETURNS : ARRIVES);
  const hasNewTerm = (id: number) => before.servers[id - 1]?.term !== after.servers[id - 1]!.term;
  const mark = (x: number, row: number, shape: ReactNode) => (
    <svg key={`${x} ${row}`} x={`${x}%`} y={y(row)}>
      {shape}
    </svg>
  );
  const stroke = (x: number, from: number, toX: number, to: number, term: number) => (
    <line
      className={styles.message}
      data-term={termColorSlot(term)}
      x1={`${x}%`}
      y1={y(from)}
      x2={`${toX}%`}
      y2={y(to)}
    />
  );
  /** A message that does not arrive in this step. */
  const stub = (x: number, from: number, to: number, isLost: boolean) => {
    const end = beside(from, to);
    return (
      <>
        {stroke(x, from, x + 24, end, after.servers[from - 1]!.term)}
        {mark(x + 24, end, isLost ? <FaultShape kind="lost" unit={6} /> : IN_FLIGHT)}
      </>
    );
  };
  return (
    <svg className={styles.lanes} aria-hidden="true">
      {request &&
        stroke(LEAVES, isLate ? beside(request.from, request.to) : request.from, ARRIVES, request.to, request.term)}
      {request && isLate && mark(LEAVES, beside(request.from, request.to), IN_FLIGHT)}
      {answer && <g strokeDasharray="4 3">{stroke(ARRIVES, answer.from, RETURNS, answer.to, answer.term)}</g>}
      {'answer' in choice && choice.answer === 'late' && stub(ARRIVES, choice.flight.to, choice.flight.from, false)}
      {(choice.do === 'send' || choice.do === 'lose') &&
        stub(LEAVES, choice.flight.from, choice.flight.to, choice.do === 'lose')}
      {after.servers.map((server, i) => (
        <svg key={server.id} y={y(server.id)}>
          <StepLifeline server={before.servers[i]} from={0} to={changesAt(server.id)} />
          <StepLifeline server={server} from={changesAt(server.id)} to={100} />
        </svg>
      ))}
      {request &&
        !hasNewTerm(request.to) &&
        mark(
          ARRIVES,
          request.to,
          <MessageShape kind={(answer ?? request).kind} term={(answer ?? request).term} unit={9} />,
        )}
      {after.servers.map(
        ({ id, term }) => hasNewTerm(id) && mark(changesAt(id), id, <TermBulletShape term={term} radius={10.5} />),
      )}
      {'server' in choice && mark(ARRIVES, choice.server, <StepAction act={choice.do} />)}
    </svg>
  );
}

/** As on the timeline: a line for a follower, a dashed bar for a candidate, a full one for a leader. */
function StepLifeline({
  server,
  from,
  to,
}: {
  readonly server: RunDiagramServer | undefined;
  readonly from: number;
  readonly to: number;
}) {
  if (server === undefined) return null;
  const ends = { x1: `${from}%`, x2: `${to}%` };
  return (
    <g
      className={styles.life}
      data-term={termColorSlot(server.term)}
      data-role={server.status === 'down' ? 'down' : server.role}
    >
      <line {...ends} />
      <line {...ends} />
    </g>
  );
}

/** A timer needs no mark: what it changes has one. */
function StepAction({ act }: { readonly act: ModelChoice['do'] }) {
  if (act === 'timeout') return null;
  if (act !== 'crash' && act !== 'restart') return <path className={styles.asked} d="M-7,-20h14l-7,11z" />;
  return (
    <g transform="translate(-22 0)">
      <FaultShape kind="stop" unit={10} />
    </g>
  );
}
