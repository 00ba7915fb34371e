/** The log panels of a story: the cluster at the end of each section, and what the logs alone wouldn't show. */
import { lastIndex } from '../../raft/core/log.ts';
import type { Server, ServerId } from '../../raft/core/types.ts';
import type { ServerStatus } from '../../sim/state/node.ts';
import type { MessageId } from '../../sim/state/types.ts';
import { cellsOf, lookOf } from './cells.ts';
import type { Conflict } from './conflict.ts';
import { linksOnlyIn } from './network.ts';
import { HEALTHY_NETWORK, type Replay } from './replay.ts';
import {
  type Annotation,
  type AnnotationTopic,
  type Arrow,
  nameOfParty,
  type Panel,
  type PanelServer,
  type Row,
  type Sequence,
} from './types.ts';

const MAX_COLUMNS = 12;
const MAX_MESSAGES = 6;
/** A row of a panel has room for two lines beside it. */
const MAX_ANNOTATIONS = 2;

export function buildPanels(
  replay: Replay,
  { parties, sections, rows }: Sequence,
  conflict: Conflict | null,
): readonly Panel[] {
  const servers = new Map<ServerId, readonly [Server, ServerStatus]>(
    replay.start.nodes.map(({ id, server }) => [id, [server, 'up']]),
  );
  const inFlight = new Map<MessageId, Arrow>();
  const rowsBySection = sections.map((): Row[] => []);
  for (const row of rows) rowsBySection[row.section]!.push(row);
  return sections.map((section, i): Panel => {
    for (const { event, status } of replay.events.slice(sections[i - 1]?.end ?? 0, section.end))
      if (event.after !== null) servers.set(event.server, [event.after, status]);
    const arrived: Arrow[] = [];
    for (const { subject: arrow } of rowsBySection[i]!) {
      if (arrow?.kind !== 'arrow' || arrow.from < 0 || arrow.to < 0) continue;
      if (arrow.part === 'departure') inFlight.set(arrow.message, arrow);
      else arrived.push({ ...inFlight.get(arrow.message), ...arrow });
      if (arrow.part === 'arrival') inFlight.delete(arrow.message);
    }
    const { index = 0, servers: conflicting = [], check } = (section.violation && conflict?.violation) ?? {};
    const longest = Math.max(...Array.from(servers.values(), ([{ persistent }]) => lastIndex(persistent.log)));
    const firstIndex = Math.max(1, Math.min(longest - MAX_COLUMNS + 1, index || Infinity));
    const { network = HEALTHY_NETWORK } = replay.events[section.end - 1] ?? {};
    const messages = [...arrived, ...inFlight.values()];
    const omittedCount = messages.length - MAX_MESSAGES;
    return {
      ...section,
      firstIndex,
      servers: parties.flatMap((id): PanelServer | [] => {
        const [server, status] = servers.get(id) ?? [];
        if (!server || !status) return [];
        const { log } = server.persistent;
        return {
          id,
          state: lookOf(server, status),
          cells: cellsOf(
            replay,
            log,
            section.end - 1,
            firstIndex,
            Math.min(lastIndex(log), firstIndex + MAX_COLUMNS - 1),
          ),
          ...annotationsOf(id, rowsBySection[i]!),
          ...(conflicting.includes(id) && { conflictIndex: check === 'electionSafety' ? 0 : index }),
        };
      }),
      sides: network.sides,
      messages: messages.slice(-MAX_MESSAGES),
      remarks: [
        ...(omittedCount > 0 ? [`and ${omittedCount} more`] : []),
        ...linksOnlyIn(network, HEALTHY_NETWORK, true, replay.serverNames)
          .slice(0, MAX_MESSAGES)
          .map(({ text }) => text),
      ],
    };
  });
}

/** The shapes and the logs of a panel show everything else. */
const PANEL_TOPICS: readonly AnnotationTopic[] = ['forgetting', 'skip', 'votedFor', 'tally', 'progress', 'value'];

/** The server's latest note and its latest tags. */
function annotationsOf(server: ServerId, rows: readonly Row[]): Pick<PanelServer, 'notes' | 'tags'> {
  const textsOf = (annotations: readonly Annotation[] = []): readonly string[] =>
    annotations.flatMap(([topic, text]) => (PANEL_TOPICS.includes(topic) ? text : []));
  let latest: Pick<PanelServer, 'notes' | 'tags'> = { notes: [], tags: [] };
  for (const { subject, marks, operation } of rows) {
    const mark = marks.find(({ party }) => party === server);
    // Of all that a message does, deleting entries matters most.
    const [, ofArrow] = mark?.notes.find(([topic]) => topic === 'loss') ?? mark?.notes.at(-1) ?? [];
    const notes = subject?.kind === 'arrow' ? (ofArrow ? [ofArrow] : []) : textsOf(mark?.notes).slice(-1);
    const tags = textsOf(mark?.tags);
    // After a change of role or term, what the server did earlier would contradict its shape.
    if (mark) latest = { notes: notes.length > 0 || mark.state ? notes : latest.notes, tags };
    if (operation?.isRead && subject?.kind === 'arrow' && subject.from === server)
      latest = subject.isRejection
        ? { notes: [`rejects ${nameOfParty(subject.to)}’s read`], tags: [] }
        : { notes: [`read by ${nameOfParty(subject.to)}`], tags: [subject.name] };
  }
  return { notes: latest.notes, tags: latest.tags.slice(0, MAX_ANNOTATIONS - latest.notes.length) };
}
