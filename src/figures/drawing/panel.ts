/** Draws the logs of one panel, on a grid that all panels of a figure share. */
import type { ServerNames } from '../../formats/server-names.ts';
import { boundariesIn, partitionText } from '../story/network.ts';
import { type Arrow, type Cell, nameOfParty, type Panel, type PanelServer, type Story } from '../story/types.ts';
import type { LegendContents } from './frame.ts';
import {
  arrowhead,
  cellGlyph,
  cellLabel,
  centered,
  type Coloring,
  coloringOf,
  cross,
  HIGHLIGHT,
  messagePaint,
  ring,
  roleGlyph,
  tagGlyph,
  zigzag,
} from './glyphs.ts';
import {
  at,
  beside,
  type Block,
  type Box,
  boxAt,
  path,
  pathData,
  rectangle,
  type Shape,
  stack,
  widest,
} from './shapes.ts';
import { BOLD, MUTED, paragraph, textLine } from './text.ts';

export interface PanelGrid {
  readonly coloring: Coloring;
  /** From top to bottom. */
  readonly serverIds: readonly number[];
  readonly serverNames: ServerNames | undefined;
  readonly showsCommands: boolean;
  readonly columnCount: number;
  readonly cellWidth: number;
  readonly roleWidth: number;
  readonly rowPitch: number;
  readonly cellHeight: number;
  /** The least width of a panel. */
  readonly width: number;
}

export const HEADER_HEIGHT = 20;
const [CELL_GAP, LANE_WIDTH] = [4, 11];
const MIN_CELL_WIDTH = 32;
const PARTITION_ROOM = 4;
const ROW_PITCHES = { usual: 33, annotated: 37, many: 27 };

const annotationsOf = ({ notes, tags }: PanelServer): Block =>
  stack([...notes.map((note) => textLine(note)), ...tags.map((tag) => tagGlyph(tag))]);

const sideWidthOf = ({ servers, messages }: Panel): number => {
  const textWidth = widest(servers.map(annotationsOf));
  return (messages.length > 0 ? 12 + messages.length * LANE_WIDTH : 0) + (textWidth > 0 ? textWidth + 6 : 0);
};

/** Commands are shown only if a caption mentions one, or if the terms alone wouldn't tell the entries apart. */
function needsCommands(panels: readonly Panel[], cells: readonly Cell[]): boolean {
  const textsByPlace = new Map(cells.map(({ index, term, text }) => [`${index} ${term}`, text]));
  const captions = panels.map(({ caption }) => caption).join(' ');
  return (
    cells.some(({ index, term, text }) => textsByPlace.get(`${index} ${term}`) !== text) ||
    [...new Set(cells.flatMap(({ text, look }) => (look === 'snapshot' ? [] : text)))].some(
      (text) => captions.includes(text) || /^[+−C]|^learner/.test(text),
    )
  );
}

const cellsIn = (panels: readonly Panel[]): readonly Cell[] =>
  panels.flatMap(({ servers }) => servers.flatMap(({ cells }) => cells));

/** By default, entries show their commands only if the story needs them. */
export function planGrid({ panels, colorTerms, sequence }: Story, withCommands?: boolean): PanelGrid {
  const [coloring, cells] = [coloringOf(colorTerms), cellsIn(panels)];
  const servers = panels.flatMap((panel) => panel.servers);
  const hasClients = sequence.parties.some((party) => party < 0);
  const showsCommands =
    withCommands ??
    (hasClients ||
      needsCommands(
        panels,
        cells.filter(({ look }) => look !== 'snapshot'),
      ));
  const columnCount = Math.max(
    1,
    ...panels.map((panel) => Math.max(0, ...cellsIn([panel]).map(({ index }) => index + 1 - panel.firstIndex))),
  );
  const labels = [...new Map(cells.map((cell) => [`${cell.term} ${cell.text}`, cell])).values()].map((cell) =>
    cellLabel(cell, showsCommands, coloring(cell.term)),
  );
  const cellWidth = Math.max(
    columnCount > 6 ? 24 : MIN_CELL_WIDTH,
    widest(labels) + 11,
    textLine(String(panels.at(-1)!.firstIndex + columnCount)).width + 2,
  );
  const roleWidth =
    Math.max(
      widest(servers.map(({ state }) => roleGlyph(state, coloring(0)))),
      widest(panels.map(({ label }) => textLine(label, BOLD))),
    ) + 8;
  const serverIds = sequence.parties.filter((party) => party > 0);
  const isCrowded = servers.some(({ notes, tags }) => notes.length + tags.length > 1);
  const partitionRoom = panels.some(({ sides }) => sides.length > 0) ? PARTITION_ROOM : 0;
  const rowPitch = ROW_PITCHES[isCrowded ? 'annotated' : serverIds.length > 7 ? 'many' : 'usual'];
  const cellHeight = Math.min(25, rowPitch - 6 - partitionRoom);
  const width = roleWidth + columnCount * (cellWidth + CELL_GAP) + Math.max(...panels.map(sideWidthOf));
  return {
    coloring,
    serverIds,
    serverNames: sequence.serverNames,
    showsCommands,
    columnCount,
    cellWidth,
    roleWidth,
    rowPitch,
    cellHeight,
    width,
  };
}

const rowY = ({ serverIds, rowPitch }: PanelGrid, id: number): number =>
  HEADER_HEIGHT + (serverIds.indexOf(id) + 0.5) * rowPitch;

const heightOfGrid = ({ serverIds, rowPitch }: PanelGrid): number => HEADER_HEIGHT + serverIds.length * rowPitch;

export function drawServerNames(grid: PanelGrid): Block {
  const names = grid.serverIds.map((id) => textLine(nameOfParty(id, grid.serverNames), { size: 14, isBold: true }));
  return {
    width: widest(names) + 10,
    height: heightOfGrid(grid),
    shapes: names.map((name, i) => at(0, rowY(grid, grid.serverIds[i]!) - name.height / 2, name)),
  };
}

export function drawLogs(panel: Panel, grid: PanelGrid): Block {
  const { coloring, serverIds, showsCommands, columnCount, cellWidth, roleWidth, rowPitch, cellHeight } = grid;
  const { label, firstIndex, servers, sides, messages } = panel;
  const cellBox = (index: number, y: number): Box =>
    boxAt(roleWidth + Math.max(0, index - firstIndex) * (cellWidth + CELL_GAP), y - cellHeight / 2, {
      width: cellWidth,
      height: cellHeight,
    });
  const indexes = Array.from({ length: columnCount }, (_, i) => firstIndex + i);
  const logsRight = cellBox(indexes.at(-1)!, 0).right;
  const shapes: Shape[] = [
    at(0, 0, textLine(label, { size: 14, isBold: true })),
    ...indexes.map((index) => centered(textLine(String(index), MUTED), cellBox(index, 9))),
  ];
  for (const server of servers) {
    const { id, state, cells, conflictIndex } = server;
    const y = rowY(grid, id);
    const role = roleGlyph(state, coloring(state.term));
    const roleBox = boxAt((roleWidth - 8 - role.width) / 2, y - role.height / 2, role);
    const annotations = annotationsOf(server);
    shapes.push(
      at(roleBox.left, roleBox.top, role),
      ...indexes
        .filter((index) => index > (cells.at(-1)?.index ?? 0))
        .map((index) => rectangle(cellBox(index, y), 3, { fill: 'paper' })),
      ...cells.map((cell) => {
        const { left, top } = cellBox(cell.look === 'snapshot' ? firstIndex : cell.index, y);
        const colors = coloring(cell.term);
        return at(
          left,
          top,
          cellGlyph(
            cell,
            cellLabel(cell, showsCommands, colors),
            colors,
            cellBox(cell.index, y).right - left,
            cellHeight,
          ),
        );
      }),
      at(
        logsRight + (messages.length > 0 ? 16 + messages.length * LANE_WIDTH : 8),
        y - annotations.height / 2,
        annotations,
      ),
    );
    if (conflictIndex !== undefined)
      shapes.push(ring(conflictIndex === 0 ? roleBox : cellBox(Math.min(conflictIndex, indexes.at(-1)!), y)));
  }
  for (const i of boundariesIn(serverIds, sides))
    shapes.push(zigzag(0, rowY(grid, serverIds[i]!) + rowPitch / 2, logsRight, false));
  messages.forEach((arrow, i) => {
    const shift =
      messages.length === 1 ? 0 : (i / (messages.length - 1) - 0.5) * Math.min(18, 8 * (messages.length - 1));
    shapes.push(
      ...drawMessage(
        arrow,
        logsRight + 4,
        logsRight + 20 + i * LANE_WIDTH,
        rowY(grid, arrow.from) + shift,
        rowY(grid, arrow.to) + shift,
      ),
    );
  });
  return { width: grid.width, height: heightOfGrid(grid), shapes };
}

/** A message that hasn't arrived stops halfway. */
function drawMessage(
  { part, isLost, isReply, holdup }: Arrow,
  left: number,
  right: number,
  from: number,
  to: number,
): readonly Shape[] {
  const down = Math.sign(to - from);
  const stopsShort = isLost === true || part === 'departure';
  const end = stopsShort ? to - down * 9 : to;
  const start = pathData`M${left} ${from}H${right - 6}q6 0 6 ${down * 6}`;
  const d =
    start + (stopsShort ? pathData`V${end}` : pathData`V${end - down * 6}q0 ${down * 6} -6 ${down * 6}H${left + 6}`);
  const tip = isLost
    ? cross(right, end, 4.5, 'ink')
    : stopsShort
      ? path(pathData`M${right} ${end + down * 7}l-3.5 ${-down * 8}h7Z`, { fill: 'ink' })
      : arrowhead(left, to, -1, 'ink', 8);
  return [...(holdup ? [path(d, HIGHLIGHT)] : []), path(d, messagePaint(isReply, 'ink')), tip];
}

/** The lines below the logs, which name the messages and the faults of the network. */
export function drawFacts(
  { messages, remarks, sides }: Panel,
  { serverIds, serverNames }: PanelGrid,
  width: number,
): Block {
  const partition = partitionText(serverIds, { sides, serverNames });
  const lines = messages.map(({ name, details, from, to, part, isLost, holdup }) => {
    const fate = isLost ? 'lost' : part === 'departure' ? (holdup ?? 'in flight') : holdup ? 'arrives late' : '';
    const text = [`${nameOfParty(from, serverNames)} to ${nameOfParty(to, serverNames)}`, ...details, fate]
      .filter(Boolean)
      .join(', ');
    const oneLine = beside([textLine(name, BOLD), textLine(text, MUTED)], 5);
    return oneLine.width <= width ? oneLine : stack([paragraph(name, width, BOLD), paragraph(text, width, MUTED)]);
  });
  const isUnclear = boundariesIn(serverIds, sides).length >= sides.length && sides.length > 0;
  return stack([...lines, ...[...remarks, isUnclear ? partition : ''].map((text) => paragraph(text, width, MUTED))], 2);
}

export const legendOfPanels = (panels: readonly Panel[]): LegendContents => ({
  states: panels.flatMap(({ servers }) => servers.map(({ state }) => state)),
  cells: cellsIn(panels),
  hasPartition: panels.some(({ sides }) => sides.length > 0),
  remark: 'Bold numbers are terms. Columns are log indexes.',
});
