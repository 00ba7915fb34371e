/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { FIRST_SEED, sampledCaseCount } from '#dev/testing/cases.ts';
import { sweptScenarios } from '#dev/testing/release/swept-content.ts';
import { PANEL_LAYOUTS } from '#formats/scenario/figure-setting.ts';
import { worldAt } from '#history/record/replay.ts';
import { listActions } from '#history/steps/actions.ts';
import { decodeStep, parseStep } from '#sim/steps/definitions.ts';
import { findMessage } from '#sim/steps/message-addresses.ts';
import { detailsOf } from './drawing/columns.ts';
import { drawFigure } from './drawing/figure.ts';
import { drawSequenceFigure, type SequenceFigure } from './drawing/sequence-figure.ts';
import { type Block, type Box, overlap } from './drawing/shapes.ts';
import { rowText } from './output/alternative-text.ts';
import type { ScenarioSource } from './story/from-scenario.ts';
import { tellRulePair } from './story/rule-pair.ts';
import type { StorySource } from './story/tell.ts';
import { nameOfParty, type Story } from './story/types.ts';
import { type DrawnSequence, readSequence } from './testing/drawn-sequence.ts';
import { falsehoodsIn } from './testing/falsehoods.ts';
import { randomSource, seedsFrom } from './testing/random-sources.ts';
import { asScenario, flatten, type PlacedPath, scenarioSourceOf, storyOf, textsIn } from './testing/stories.ts';

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Points along the lines of messages. Their paths have only absolute commands. */
function pointsOnMessages({ shapes }: Block): readonly Point[] {
  const isMessage = (path: PlacedPath) => path.strokeWidth === 1.6 && path.stroke !== 'ink-2' && !/[a-z]/.test(path.d);
  return flatten(shapes).flatMap((shape) => {
    if (shape.kind !== 'path' || !isMessage(shape)) return [];
    let x = 0;
    let y = 0;
    return [...shape.d.matchAll(/([MHLQ])([^MHLQ]+)/g)].flatMap(([, command, list]) => {
      const numbers = list!.split(' ').map(Number);
      const fromX = x;
      const fromY = y;
      [x, y] = command === 'H' ? [numbers[0]!, y] : [numbers.at(-2)!, numbers.at(-1)!];
      const count = command === 'M' ? 0 : Math.ceil(Math.hypot(x - fromX, y - fromY) / 5);
      return Array.from({ length: count }, (_, i) => ({
        x: shape.x + fromX + ((x - fromX) * i) / count,
        y: shape.y + fromY + ((y - fromY) * i) / count,
      }));
    });
  });
}

const hasPointInside = ({ left, right, top, bottom }: Box, points: readonly Point[]) =>
  points.some(({ x, y }) => y > top && y < bottom && x > left && x < right);

function overlapsIn(block: Block): readonly string[] {
  const texts = textsIn(block.shapes).toSorted((a, b) => a.top - b.top);
  const points = pointsOnMessages(block);
  return texts.flatMap((text, i) => {
    const inner = { top: text.top, bottom: text.bottom, left: text.left + 0.1, right: text.right - 0.1 };
    const later = texts.slice(i + 1, i + 80).find((other) => overlap(inner, other));
    return [
      later && `“${text.text}” covers “${later.text}”`,
      hasPointInside(text, points) && `a message crosses “${text.text}”`,
      (text.left < 0 || text.top < 0 || text.right > block.width + 0.1 || text.bottom > block.height) &&
        `“${text.text}” is outside`,
      text.size < 13 && `“${text.text}” is too small`,
    ].filter((problem) => typeof problem === 'string');
  });
}

/** A message's name is on its own arrow, and a note is nearer to its own lifeline than to any other. */
function strayLabelsIn(story: Story, { body, xs }: SequenceFigure): readonly string[] {
  const { rows, parties } = story.sequence;
  const texts = textsIn(body.shapes);
  const points = pointsOnMessages(body);
  return rows.flatMap(({ subject, marks }, i) => {
    const { top, bottom, y } = body.rows.get(i)!;
    const own = texts.filter((text) => text.top >= top && text.bottom <= bottom);
    const problems = marks.flatMap(({ party, notes, tags }) =>
      [
        notes[0]?.[1].startsWith('loses') ? '' : notes.map(([, text]) => text).join(', '),
        ...tags.map(([, text]) => text),
      ]
        .filter(Boolean)
        .flatMap((whole) => {
          const isNearest = ({ left, right }: (typeof own)[number]) => {
            const distances = xs.map((x) => Math.max(0, left - x, x - right));
            return distances.every(
              (distance, n) => parties[n] === party || distance > distances[parties.indexOf(party)]!,
            );
          };
          // A loss may be drawn as entries instead.
          const parts = [whole, whole.replace(/, loses [^,]*/, '')].flatMap((form) => form.split(/_(?:old|new)/));
          return own.some((text) => parts.some((part) => part.startsWith(text.text)) && isNearest(text))
            ? []
            : `“${whole}” is not at ${party}`;
        }),
    );
    if (subject?.kind !== 'arrow' || subject.part === 'arrival') return problems;
    const lineXs = points.filter((point) => Math.abs(point.y - y) < 0.1).map(({ x }) => x);
    const name = own.find(({ text, isBold }) => isBold && text === subject.name);
    const isOnArrow =
      name &&
      name.left >= Math.min(...lineXs) - 16 &&
      name.right <= Math.max(...lineXs) + 16 &&
      name.bottom < y &&
      y - name.bottom < 8 + 32 * detailsOf(subject).length;
    return isOnArrow ? problems : [...problems, `“${subject.name}” in row ${i} is not on its arrow`];
  });
}

const LIFELINES = { leader: 'thick', candidate: 'hollow', preCandidate: 'hollow', follower: 'thin' } as const;

/** The shapes of each row say what the story says. */
function falseShapesIn({ sequence: { rows, parties } }: Story, drawn: DrawnSequence): readonly string[] {
  return rows.flatMap(({ subject, marks }, i) => {
    const arrow = subject?.kind === 'arrow' ? subject : null;
    const ends = arrow !== null && arrow.part !== 'departure';
    const isRight = arrow !== null && parties.indexOf(arrow.from) < parties.indexOf(arrow.to);
    // A row with little room leaves out the entries that are only context.
    const cellChoices = [true, false].map((hasContext) =>
      marks
        .flatMap(({ log }) => log?.cells.filter(({ index }) => hasContext || index >= log.firstNeeded) ?? [])
        .map(({ look, term, label }) => (look === 'snapshot' || label === 'none' ? look : `${look} ${term}`)),
    );
    const expected = {
      roles: marks.flatMap(({ party, state }) => {
        if (state === undefined) return [];
        const { status, role, term } = state;
        return `S${party} ${status === 'down' ? status : `${status === 'up' ? '' : 'paused '}${role} ${term}`}`;
      }),
      cells: cellChoices.find((cells) => cells.join() === drawn.cells(i).join()),
      ringCount: marks.filter(({ conflictIndex }) => conflictIndex !== undefined).length,
      lines: arrow?.part === 'whole' ? [arrow.isReply ? 'dashed' : 'solid'] : [],
      crossCount: ends && arrow.isLost ? 1 : 0,
      arrowheads: arrow && (ends && !arrow.isLost ? [`${isRight ? '→' : '←'} ${nameOfParty(arrow.to)}`] : []),
    };
    const actual = {
      roles: drawn.roles(i),
      cells: drawn.cells(i),
      ringCount: drawn.rings(i).length,
      lines: drawn.lines(i),
      crossCount: drawn.crosses(i).length,
      arrowheads: arrow && drawn.arrowheads(i),
    };
    return JSON.stringify(actual) === JSON.stringify(expected) ? [] : `row ${i} is drawn as ${JSON.stringify(actual)}`;
  });
}

/** At the end of each section, a lifeline shows its server's role, and zigzags separate the sides of a partition. */
function falseLifelinesIn(
  { panels, sequence }: Story,
  { body }: SequenceFigure,
  drawn: DrawnSequence,
): readonly string[] {
  return panels.flatMap(({ still }, i) => {
    const { sides } = still.network;
    const y = body.sections.get(i)!.bottom - 0.5;
    const zigzagCount = drawn.zigzags(y).length;
    return [
      ...still.rows.flatMap(({ id, state: { role, status } }) => {
        // A new server has no lifeline until it has booted.
        const hasMark = sequence.rows.some(
          ({ section, marks }) => section <= i && marks.some(({ party }) => party === id),
        );
        if (id > sequence.initialServerCount && !hasMark) return [];
        const look = drawn.lifeline(id, y).join();
        const expected = status === 'up' ? LIFELINES[role] : status === 'down' ? 'dotted' : 'dashed';
        return look === expected ? [] : `S${id}’s lifeline ends section ${i} as “${look}”`;
      }),
      ...((sides.length === 0 ? zigzagCount === 0 : zigzagCount >= sides.length - 1)
        ? []
        : [`section ${i} has ${zigzagCount} zigzags`]),
    ];
  });
}

function missingMessagesIn({ sequence: { rows } }: Story, { history }: StorySource): readonly string[] {
  return listActions(history).flatMap(({ command, start }) => {
    const parsed = command.name === 'step' && parseStep(decodeStep(command.args.action));
    if (!parsed || !parsed.ok || !('which' in parsed.step.args)) return [];
    const { id } = findMessage(worldAt(history, start), parsed.step.args)!;
    const arrows = rows.flatMap(({ subject }) => (subject?.kind === 'arrow' ? subject : []));
    const own = arrows.filter(({ message }) => message === id);
    const isDrawn = {
      deliver: own.some(({ part, holdup }) => part !== 'departure' || holdup !== undefined),
      drop: own.some(({ isLost }) => isLost),
      delay: own.some(({ holdup }) => holdup === 'delayed'),
      duplicate: own.length > 0 && arrows.some(({ name, from }) => name.endsWith('(copy)') && from === own[0]!.from),
    }[parsed.step.name as 'deliver'];
    return isDrawn ? [] : `${command.args.title} is not drawn`;
  });
}

/** No S1 is drawn with the names n0, n1 and so on, and the names S0, S1 tell the same story as those. */
function wrongNamesIn(source: StorySource): readonly string[] {
  const withS = storyOf({ ...source, serverNames: ['S0'] });
  const story = storyOf({ ...source, serverNames: ['n0'] });
  const figures = (['sequence', 'panels'] as const).map((kind) => drawFigure({ kind, story }));
  const texts = [
    ...figures.flatMap(({ shapes }) => textsIn(shapes).map(({ text }) => text)),
    ...story.sequence.rows.map(rowText),
  ];
  const wordsOf = (told: Story): string => JSON.stringify([told, told.sequence.rows.map(rowText)]);
  return [
    ...texts.filter((text) => /\bS\d/.test(text)).map((text) => `“${text}” is not renamed`),
    ...(wordsOf(withS) === wordsOf(story).replaceAll(/\bn(?=\d)/g, 'S') ? [] : ['a name is replaced twice']),
  ];
}

function faultsIn(source: StorySource | ScenarioSource): readonly string[] {
  const story = storyOf(source);
  const wideFigure = drawSequenceFigure(story, 672);
  const drawn = readSequence(wideFigure, story.sequence.parties);
  const layout = PANEL_LAYOUTS[source.history.end.events % 3]!;
  return [
    ...overlapsIn(drawFigure({ kind: 'sequence', story })),
    ...overlapsIn(drawFigure({ kind: 'sequence', story }, 390)).map((problem) => `phone: ${problem}`),
    ...overlapsIn(drawFigure({ kind: 'panels', story, layout })).map((problem) => `panels: ${problem}`),
    ...(story.hasRuleOff
      ? overlapsIn(
          drawFigure({ kind: 'pair', story: tellRulePair('scenario' in source ? source : asScenario(source)) }),
        ).map((problem) => `pair: ${problem}`)
      : []),
    ...strayLabelsIn(story, wideFigure),
    ...strayLabelsIn(story, drawSequenceFigure(story, 360)),
    ...falsehoodsIn(source, source.serverNames ? undefined : story),
    ...falseShapesIn(story, drawn),
    ...falseLifelinesIn(story, wideFigure, drawn),
    ...(source.serverNames ? wrongNamesIn(source) : []),
    ...missingMessagesIn(story, source),
  ];
}

const faultsOfSeeds = (seeds: readonly number[]) =>
  seeds.flatMap((seed) => faultsIn(randomSource(seed)).map((fault) => `${seed}: ${fault}`));

describe('a figure has no overlapping or stray label, no missing message and no false statement', () => {
  test('in a few random stories', () => expect(faultsOfSeeds(seedsFrom(FIRST_SEED, 8))).toEqual([]));

  test('if a follower stores an entry at the wrong index', () => expect(faultsOfSeeds([393])).toEqual([]));

  test('if a removed server wins and steps down in one event', () => expect(faultsOfSeeds([7_102_105])).toEqual([]));

  test('if a loss stands between two other notes', () => expect(faultsOfSeeds([9_400_491])).toEqual([]));

  const firstSeeds = Array.from({ length: sampledCaseCount(20) }, (_, i) => FIRST_SEED + 8 + 20 * i);
  test.for(firstSeeds)('in 20 random stories from seed %i', (first) =>
    expect(faultsOfSeeds(seedsFrom(first, 20))).toEqual([]),
  );

  test('in the built-in scenarios', () => {
    const faults = sweptScenarios().flatMap(({ name, text }) =>
      faultsIn(scenarioSourceOf(text)).map((fault) => `${name}: ${fault}`),
    );
    expect(faults).toEqual([]);
  });
});
