import type { ReactNode } from 'react';
import { Lifeline } from '../../../components/timeline/shapes.tsx';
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
const [REQUEST_SENT_X, REQUEST_ARRIVES_X, REPLY_ARRIVES_X] = [20, 50, 80];

/** Marks a delayed message, which is drawn between two rows until a later step delivers it. */
const IN_FLIGHT_MARK = <circle className={styles.late} r={4.5} />;
const halfRowToward = (from: number, to: number): number => from + Math.sign(to - from) / 2;

/** Draws one step as a slice of a space-time diagram that fills its container. */
export function StepDiagram(props: {
  readonly clusterBefore: RunDiagramCluster;
  readonly step: RunDiagramStep;
  readonly serverCount: number;
}) {
  const { clusterBefore, serverCount } = props;
  const { choice, messages, clusterAfter } = props.step;
  const y = (row: number) => `${((row - 0.5) / serverCount) * 100}%`;
  const [request, reply] = messages;
  const wasDelayed = choice.do === 'deliver' || choice.do === 'duplicate';
  const xOfStateChange = (id: number) => (id === reply?.to ? REPLY_ARRIVES_X : REQUEST_ARRIVES_X);
  const hasNewTerm = (id: number) => clusterBefore.servers[id - 1]?.term !== clusterAfter.servers[id - 1]!.term;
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
  const partialMessage = (x: number, from: number, to: number, isLost: boolean) => {
    const endRow = halfRowToward(from, to);
    return (
      <>
        {stroke(x, from, x + 24, endRow, clusterAfter.servers[from - 1]!.term)}
        {mark(x + 24, endRow, isLost ? <FaultShape kind="lost" unit={6} /> : IN_FLIGHT_MARK)}
      </>
    );
  };
  return (
    <svg className={styles.lanes} aria-hidden="true">
      {request &&
        stroke(
          REQUEST_SENT_X,
          wasDelayed ? halfRowToward(request.from, request.to) : request.from,
          REQUEST_ARRIVES_X,
          request.to,
          request.term,
        )}
      {request && wasDelayed && mark(REQUEST_SENT_X, halfRowToward(request.from, request.to), IN_FLIGHT_MARK)}
      {reply && (
        <g strokeDasharray="4 3">{stroke(REQUEST_ARRIVES_X, reply.from, REPLY_ARRIVES_X, reply.to, reply.term)}</g>
      )}
      {'replyFate' in choice &&
        choice.replyFate === 'delayed' &&
        partialMessage(REQUEST_ARRIVES_X, choice.rpc.to, choice.rpc.from, false)}
      {(choice.do === 'send' || choice.do === 'drop') &&
        partialMessage(REQUEST_SENT_X, choice.rpc.from, choice.rpc.to, choice.do === 'drop')}
      {clusterAfter.servers.map((server, i) => (
        <svg key={server.id} y={y(server.id)}>
          <StepLifeline server={clusterBefore.servers[i]} from={0} to={xOfStateChange(server.id)} />
          <StepLifeline server={server} from={xOfStateChange(server.id)} to={100} />
        </svg>
      ))}
      {request &&
        !hasNewTerm(request.to) &&
        mark(
          REQUEST_ARRIVES_X,
          request.to,
          <MessageShape kind={(reply ?? request).kind} term={(reply ?? request).term} unit={9} />,
        )}
      {clusterAfter.servers.map(
        ({ id, term }) => hasNewTerm(id) && mark(xOfStateChange(id), id, <TermBulletShape term={term} radius={10.5} />),
      )}
      {'server' in choice && mark(REQUEST_ARRIVES_X, choice.server, <StepAction action={choice.do} />)}
    </svg>
  );
}

const LIFELINE_HEIGHTS = { follower: 3, candidate: 8, leader: 12, paused: 8 };

/** Draws a server's role as the timeline does. `from` and `to` are percentages, so a long lifeline is clipped to them. */
function StepLifeline(props: {
  readonly server: RunDiagramServer | undefined;
  readonly from: number;
  readonly to: number;
}) {
  const { server, from, to } = props;
  if (server === undefined) return null;
  const { role, status, term } = server;
  const bar = { x: 0, width: 4000, role, term, barStyle: status === 'down' ? status : role };
  return (
    <svg className={styles.lifeline} x={`${from}%`} width={`${to - from}%`} y={-10} height={20}>
      <Lifeline bar={bar} y={10} heights={LIFELINE_HEIGHTS} />
    </svg>
  );
}

/** Marks an action on a server. A timeout needs no mark, because its effects are already drawn. */
function StepAction({ action }: { readonly action: ModelChoice['do'] }) {
  if (action === 'timeout') return null;
  if (action !== 'crash' && action !== 'restart') return <path className={styles.actionMark} d="M-7,-20h14l-7,11z" />;
  return (
    <g transform="translate(-22 0)">
      <FaultShape kind="circledCross" unit={10} />
    </g>
  );
}
