/** Describes the logs in a scene as text, for the picture's footer and for screen readers. */
import { range } from 'd3';
import { dataText } from '../../../../narration/core/names.ts';
import { formatList, shortServerSet } from '../../../../narration/index.ts';
import type { ServerState } from '../../../../workers/simulation/frame/types.ts';
import type { AppliedLogEntry, LogDetails } from '../../../../workers/simulation/scene/log-details.ts';
import type { Scene } from '../../../../workers/simulation/scene/types.ts';
import { commandTextsLongestFirst, entryAt, entryState, type LogEntryData } from '../../../geometry/logs/cells.ts';
import type { LogColumns } from '../../../geometry/picture/logs/grid.ts';
import { selectLatestOperation } from '../../clients/client-status.ts';
import { ENTRY_LABELS } from '../../log-entry/text.ts';
import { SERVER_FIELDS } from '../../fields/server-fields.ts';
import { clientLabel } from '../parts/client-text.ts';
import { describeServer } from '../parts/server-text.ts';
import type { Tone } from '../parts/tones.ts';
import { describeValue, fieldValue, printedFields } from '../state/field-values.ts';
import { shortEntryRange } from '../../../../narration/core/numbers.ts';
import { messageSummaries } from './message-notes.ts';

export interface FooterLine {
  readonly text: string;
  readonly tone?: Tone;
  /** The font size in a wide view, if the line is more than a side note. */
  readonly size?: number;
  /** Names what the line shows, such as `client:1`, so that tests can find it. */
  readonly draws?: string;
}

const CLIENT_TEXT_SIZE = 28;

/** Describes an entry for screen readers, such as "entry 2, term 1, x=1, committed". */
export function describeEntry(entry: LogEntryData, omitsCommitStatus: boolean, focus?: Scene['focus']): string {
  const state = entryState(entry);
  const status =
    omitsCommitStatus || focus?.hidesIndexes || state === 'unknown' ? '' : `, ${ENTRY_LABELS[state].toLowerCase()}`;
  return `entry ${entry.index}, ${focus?.hidesTerms ? '' : `term ${entry.term}, `}${commandTextsLongestFirst({ ...entry, duplicateOfIndex: undefined })[0]}${status}`;
}

/** Returns a footer line for each client that the slide is about. */
export function clientFooterLines(scene: Scene, hidesAnswerSpoilers: boolean): readonly FooterLine[] {
  return (scene.focus.clients ?? []).map((client) => {
    const { status, resultProblem } = clientLabel(scene, client, hidesAnswerSpoilers);
    const line = { size: CLIENT_TEXT_SIZE, draws: `client:${client}` };
    if (resultProblem === '') return { ...line, text: `Client C${client}: ${status || 'No request yet'}` };
    const { command, result } = selectLatestOperation(scene, client)!;
    const text =
      result && resultProblem.startsWith('Stale')
        ? `C${client}’s read of ${dataText(command.replace('get ', ''))} returned the stale value ${dataText(result)}`
        : result && resultProblem === 'Executed twice'
          ? `C${client}’s ${command} was executed twice and returned ${result}`
          : `Client C${client}: ${status}. ${resultProblem}`;
    return { ...line, text, tone: 'danger' };
  });
}

export const partitionText = ({ network }: Scene): string =>
  `A partition separates ${formatList(
    network.sides.map((side) => shortServerSet(side)),
    'and',
  )}`;

export const applicationText = ({ term, command, isConfiguration }: AppliedLogEntry): string =>
  isConfiguration ? `applied configuration ${command}` : `applied ${command || `an entry of term ${term}`}`;

/** Describes a violation of State Machine Safety, or returns '' if there is none. */
export function conflictText({ logDetails }: Scene): string {
  const applications = logDetails.flatMap(({ conflictingApplication: application }, i) =>
    application ? [{ index: application.index, text: `S${i + 1} ${applicationText(application)}` }] : [],
  );
  const [first, second] = applications;
  return first && second ? `At index ${first.index}, ${first.text}, but ${second.text}` : '';
}

export const violationText = (scene: Scene): string => scene.violationLabel ?? conflictText(scene);

/**
 * Says "deleted" only if new entries have replaced the old ones, which is the only reason for a follower to delete any.
 * If the log just got shorter, the cause may be a crash or a faulty disk.
 */
export function deletionLabel({ lastIndex }: ServerState, { deletedEntries: [first] }: LogDetails): string {
  return first !== undefined && first.index <= lastIndex ? 'deleted' : 'gone from the log';
}

/** Names the deleted entries, such as "Old entries 4–6 deleted". Returns '' if there are none. */
export function deletionText(server: ServerState, details: LogDetails): string {
  const [first, last] = [details.deletedEntries[0], details.deletedEntries.at(-1)];
  return first && last ? `Old ${shortEntryRange(first.index, last.index)} ${deletionLabel(server, details)}` : '';
}

export const deletionLines = ({ logDetails }: Scene, servers: readonly ServerState[]): readonly FooterLine[] =>
  servers.flatMap((server) => {
    const text = deletionText(server, logDetails[server.id - 1]!);
    return text === '' ? [] : [{ text: `S${server.id}: ${text}`, tone: 'danger' }];
  });

export function describeLogs(
  scene: Scene,
  servers: readonly ServerState[],
  columns: LogColumns,
  hidesAnswerSpoilers: boolean,
): string {
  const rows = servers.flatMap((server) => {
    const { id, snapshotIndex, lastIndex } = server;
    const details = scene.logDetails[id - 1]!;
    const entries = range(Math.max(columns.first, snapshotIndex + 1), columns.last + 1)
      .flatMap((index) => entryAt(scene.logs, id, index) ?? [])
      .map((entry) => describeEntry(entry, hidesAnswerSpoilers, scene.focus));
    const parts = snapshotIndex > 0 ? [`a snapshot of ${shortEntryRange(1, snapshotIndex)}`, ...entries] : entries;
    const omitsCommitStatus = true;
    const deleted = details.deletedEntries.map((entry) => describeEntry(entry, omitsCommitStatus)).join('; ');
    return [
      `${describeServer(server, scene.focus.hidesTerms)}. Log: ${lastIndex === 0 ? 'empty' : parts.join('; ') || shortEntryRange(1, lastIndex)}.`,
      ...(scene.serverNotes?.[id] ?? []).map(({ text }) => `${text}.`),
      ...(deleted ? [`Now ${deletionLabel(server, details)}: ${deleted}.`] : []),
      ...printedFields(scene).map((field) =>
        describeValue(SERVER_FIELDS[field].title, fieldValue(scene, server, field)),
      ),
    ];
  });
  const messages = messageSummaries(scene).map(({ text }) => `${text}.`);
  const conflict = hidesAnswerSpoilers ? '' : violationText(scene);
  const partition = scene.network.sides.length > 0 ? [`${partitionText(scene)}.`] : [];
  return [
    'Logs.',
    ...rows,
    ...partition,
    ...(conflict ? [`${conflict}.`] : []),
    ...messages,
    ...clientFooterLines(scene, hidesAnswerSpoilers).map(({ text }) => `${text}.`),
  ].join(' ');
}
