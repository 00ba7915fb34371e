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

/**
 * The x positions, as percentages of the step's width, at which a request is sent, the request arrives, and the reply
 * arrives.
 */
const [LEAVES, ARRIVES, RETURNS] = [20, 50, 80];

/** Marks a delayed message, which is drawn between two rows until a later step delivers it. */
const IN_FLIGHT = <circle className={styles.late} r={4.5} />;
const halfRowToward = (from: number, to: number): number => from + Math.sign(to - from) / 2;

/**
 * Draws one step as a slice of a space-time diagram that fills its container. `rows` is the number of servers in the
 * run.
 */
export function StepDiagram(props: {
  readonly before: RunDiagramCluster;
  readonly step: RunDiagramStep;
  readonly rows: number;
}) {
  const { before, rows } = props;
  const { choice, messages, after } = props.step;
  const y = (row: number) => `${((row - 0.5) / rows) * 100}%`;
  const [request, reply] = messages;
  const isLate = choice.do === 'arrive' || choice.do === 'duplicate';
  const changesAt = (id: number) => (id === reply?.to ? RETURNS : ARRIVES);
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
  /** Draws a message that is lost or delayed in this step. */
  const stub = (x: number, from: number, to: number, isLost: boolean) => {
    const end = halfRowToward(from, to);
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
        stroke(
          LEAVES,
          isLate ? halfRowToward(request.from, request.to) : request.from,
          ARRIVES,
          request.to,
          request.term,
        )}
      {request && isLate && mark(LEAVES, halfRowToward(request.from, request.to), IN_FLIGHT)}
      {reply && <g strokeDasharray="4 3">{stroke(ARRIVES, reply.from, RETURNS, reply.to, reply.term)}</g>}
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
          <MessageShape kind={(reply ?? request).kind} term={(reply ?? request).term} unit={9} />,
        )}
      {after.servers.map(
        ({ id, term }) => hasNewTerm(id) && mark(changesAt(id), id, <TermBulletShape term={term} radius={10.5} />),
      )}
      {'server' in choice && mark(ARRIVES, choice.server, <StepAction action={choice.do} />)}
    </svg>
  );
}

/**
 * Draws a server's role as the timeline does: a line for a follower, a dashed bar for a candidate, and a solid bar for
 * a leader.
 */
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
      className={styles.lifeline}
      data-term={termColorSlot(server.term)}
      data-role={server.status === 'down' ? 'down' : server.role}
    >
      <line {...ends} />
      <line {...ends} />
    </g>
  );
}

/** Marks an action on a server. A timeout needs no mark, because its effects are already drawn. */
function StepAction({ action }: { readonly action: ModelChoice['do'] }) {
  if (action === 'timeout') return null;
  if (action !== 'crash' && action !== 'restart') return <path className={styles.actionMark} d="M-7,-20h14l-7,11z" />;
  return (
    <g transform="translate(-22 0)">
      <FaultShape kind="stop" unit={10} />
    </g>
  );
}
