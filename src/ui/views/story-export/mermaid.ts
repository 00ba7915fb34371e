/** Writes a run as a Mermaid sequence diagram with one row for each step, and one for each caption. */
import { proseToPlainText } from '../../../formats/prose.ts';
import type { StoryStep } from '../../../formats/scenario/types.ts';
import type { StoryRow } from '../../../history/steps/story-rows.ts';
import { rowText } from '../../../narration/steps/key-steps.ts';
import { panelLabel } from '../../components/figure/panel-label.ts';
import { wrapText } from '../../geometry/picture/text.ts';

/** By default, Mermaid doesn't draw more characters than this. */
export const MAX_DIAGRAM_LENGTH = 50_000;

type Caption = Pick<StoryStep, 'moment' | 'note'>;

export function mermaidSteps(
  rows: readonly StoryRow[],
  captions: readonly Caption[],
  { title, ...frame }: Pick<DiagramFrame, 'warning' | 'serverCount'> & { readonly title: string },
): string {
  const { serverCount } = frame;
  const stepLines = rows.flatMap((row) =>
    rowText(row) === '' ? [] : { events: row.end.events, line: lineOf(row, serverCount) },
  );
  const notes = captions.map(({ note }) => note);
  const captionLines = captions.flatMap(({ moment: { events }, note }, i) => {
    const text = wrappedLabel(`${panelLabel(i, notes)} ${proseToPlainText(note)}`, serverCount);
    return note === '' ? [] : { events, line: `Note over ${allServersOf(serverCount)}: ${text}` };
  });
  const lines = [...stepLines, ...captionLines].sort((a, b) => a.events - b.events).map(({ line }) => line);
  const clients = new Set(lines.flatMap((line) => /^\S*?(C\d+)/.exec(line)?.[1] ?? []));
  const heading = `Raft · ${title.replace(/^Raft: /, '')}`;
  return diagramCode(
    { ...frame, heading, clients: [...clients].sort((a, b) => Number(a.slice(1)) - Number(b.slice(1))) },
    lines,
  );
}

/** A step between two participants is an arrow. Any other is a note over the servers that took part. */
function lineOf(row: StoryRow, serverCount: number): string {
  const {
    name,
    summary: { mainEvent, election, outcomes },
  } = row;
  const text = rowText(row);
  const arrow = (from: string, kind: string, to: string): string => `${from}${kind}${to}: ${wrappedLabel(text)}`;
  if (row.link) {
    const isLost = name === 'drop' || mainEvent?.outcomes.some(({ what }) => what === 'lost');
    return arrow(`S${row.link[0]}`, isLost ? '-x' : name === 'deliver' ? '->>' : '-)', `S${row.link[1]}`);
  }
  for (const { server, outcome } of outcomes) {
    if (outcome.what === 'appendsCommand' && name === 'write') return arrow(`C${outcome.client}`, '->>', `S${server}`);
    if (outcome.what === 'clientGetsReadResult' && name === 'read')
      return arrow(`S${outcome.from}`, '-->>', `C${outcome.client}`);
  }
  const stores = outcomes.flatMap(({ server, outcome }) =>
    outcome.what === 'storesEntries' ? [[outcome.leader, server]] : [],
  );
  if (name === 'replicate' && stores.length === 1) return arrow(`S${stores[0]![0]}`, '->>', `S${stores[0]![1]}`);
  const servers = [
    ...stores.flat(),
    ...(election ? [election.candidate, ...election.voters] : []),
    mainEvent?.server ?? 0,
  ].filter((id) => id > 0);
  const [first, last] = servers.length > 0 ? [Math.min(...servers), Math.max(...servers)] : [1, serverCount];
  return `Note over S${first}${last > first ? `,S${last}` : ''}: ${wrappedLabel(text, last - first + 1)}`;
}

interface DiagramFrame {
  /** Mermaid gives a special meaning to some words at the start of a text, so this must not start with a user's text. */
  readonly heading: string;
  /** Names the rules that are off, or is ''. */
  readonly warning: string;
  readonly serverCount: number;
  readonly clients: readonly string[];
}

function diagramCode({ heading, warning, serverCount, clients }: DiagramFrame, lines: readonly string[]): string {
  return [
    'sequenceDiagram',
    `title ${escapeText(heading)}`,
    ...clients.map((name) => `actor ${name}`),
    ...Array.from({ length: serverCount }, (_, i) => `participant S${i + 1}`),
    ...(warning === '' ? [] : [`Note over ${allServersOf(serverCount)}: ${wrappedLabel(warning, serverCount)}`]),
    ...lines,
  ]
    .join('\n  ')
    .concat('\n');
}

/** In Mermaid, a note over "S1,S5" spans all servers. */
const allServersOf = (serverCount: number): string => (serverCount > 1 ? `S1,S${serverCount}` : 'S1');

/** Mermaid's participants are at least this far apart, and its text has this size, in pixels. */
const [COLUMN_WIDTH, FONT_SIZE] = [200, 16];

/** Wraps a text that spans `columnCount` participants. Mermaid doesn't widen a note over several of them. */
const wrappedLabel = (text: string, columnCount = 1): string =>
  label(
    wrapText(
      text,
      Math.max(1.5, Math.min(4, columnCount - 1)) * COLUMN_WIDTH - (columnCount === 2 ? 80 : 0),
      FONT_SIZE,
    ),
  );

const label = (lines: readonly string[]): string => lines.map(escapeText).join('<br/>');

/** Writes every character that Mermaid or Markdown could interpret as an entity code, and keeps the text on one line. */
const escapeText = (text: string): string =>
  text.replace(/[\s\p{Cc}]+/gu, ' ').replace(/[#;<>&%$`*\\"]/g, (character) => `#${character.charCodeAt(0)};`);
