import { expect, test } from 'vitest';
import { readMoves } from '../../content/essay/moves.ts';
import { boardOf, encoreOf, failureOf } from '../../content/essay/testing/boards.ts';
import type { SaleBoard } from '../../content/essay/types.ts';
import type { Scene } from '../simulation/scene/types.ts';
import type { SaleView } from './protocol.ts';
import { createEssayService } from './service.ts';

const service = createEssayService();

const viewAfter = (board: SaleBoard, moves: string, erasedSince?: number): SaleView =>
  service.getView({ board, moves: readMoves(moves), ...(erasedSince !== undefined && { erasedSince }) });
const sceneAfter = (...args: Parameters<typeof viewAfter>): Scene => viewAfter(...args).scenes.at(-1)!;

/** Each booking once, however many servers have it. */
const bookingsIn = ({ logs }: Scene): readonly string[] =>
  [
    ...new Set(logs.entries.map(({ index, command, committed }) => `${index} ${command}${committed ? ' sold' : ''}`)),
  ].toSorted();

const erasedIn = ({ logDetails }: Scene): readonly string[] =>
  logDetails.flatMap(({ deletedEntries }, i) =>
    deletedEntries.map(({ index, term, command }) => `S${i + 1}: seat ${index}, term ${term}, ${command}`),
  );

test.each([
  ['terms', '', ['1 Ana']],
  ['terms', '13 w2', ['1 Ana sold', '1 Ben']],
  ['terms', 'w2 23', ['1 Ana', '1 Ben sold']],
  ['terms', '13 w2 23', ['1 Ana sold', '1 Ben sold']],
  ['consistency', '', ['1 Ana', '1 Ben sold', '2 Cy']],
])('on the board %s after “%s”, only a booking with a ticket is drawn as sold', (id, moves, bookings) =>
  expect(bookingsIn(sceneAfter(boardOf(id), moves))).toEqual(bookings),
);

test('while a move’s messages travel, its ticket is not drawn yet', () => {
  const { scenes } = viewAfter(boardOf('terms'), '13');
  expect(scenes.map(bookingsIn)).toEqual([['1 Ana'], ['1 Ana'], ['1 Ana sold']]);
});

test('the tickets are in the order of their sale, each with the first server that sent it', () =>
  expect(viewAfter(boardOf('consistency'), '31 31').tickets).toEqual([
    { seat: 1, buyer: 'Ben', server: 2 },
    { seat: 2, buyer: 'Cy', server: 3 },
    { seat: 1, buyer: 'Ana', server: 1 },
  ]));

test('only the bookings of a seat with two tickets are marked', () => {
  expect(sceneAfter(boardOf('consistency'), '31').marks).toEqual([]);
  expect(sceneAfter(boardOf('consistency'), '31 31').marks).toEqual([
    { server: 2, index: 1, kind: 'violation' },
    { server: 1, index: 1, kind: 'violation' },
  ]);
});

test('a server that has sold two seats twice is marked only at the first', () => {
  const board = { ...boardOf('majority'), maxMoves: 9, bounds: { term: 5, writes: 4 } };
  expect(sceneAfter(board, 'w1 t2 w2').marks).toEqual([
    { server: 1, index: 1, kind: 'violation' },
    { server: 2, index: 1, kind: 'violation' },
  ]);
});

test('an erased booking is crossed out after its own move, or after any move since `erasedSince`', () => {
  const board = failureOf('terms B');
  const erasedBen = ['S3: seat 1, term 2, Ben'];
  expect(viewAfter(board, 'w2 23 13').scenes.map(erasedIn)).toEqual([[], [], erasedBen]);
  expect(erasedIn(sceneAfter(board, 'w2 23 13 t1'))).toEqual([]);
  expect(erasedIn(sceneAfter(board, 'w2 23 13 t1', 2))).toEqual(erasedBen);
  expect(erasedIn(sceneAfter(board, 'w2 23 13 t1', 3))).toEqual([]);
});

test('the latest erased booking comes first', () => {
  const board: SaleBoard = {
    ...boardOf('commit-rule'),
    disabledRules: ['votesForAnyLog'],
    bounds: { term: 5, writes: 3 },
  };
  expect(erasedIn(sceneAfter(board, '13 13 t2 23 23 23 13 t1 13 13 13', 0))).toEqual([
    'S3: seat 1, term 2, Ben',
    'S3: seat 1, term 1, Ana',
  ]);
});

test('an erased booking is still crossed out beside three seats', () => {
  const board = failureOf('election-restriction A');
  expect(erasedIn(service.getView({ board, moves: board.solution }).scenes.at(-1)!)).toEqual([
    'S3: seat 1, term 2, Cy',
  ]);
});

test.each([
  ['majority', '', ['1→2 Copy', '1→3 Copy']],
  ['votes', '', ['1→2 Vote?', '1→3 To S3: Vote?', '3→1 To S1: Vote?', '3→2 Vote?']],
  ['terms', '', ['1→3 Copy', '2→3 Update']],
])('the messages on the board %s have the essay’s names', (id, moves, names) =>
  expect(sceneAfter(boardOf(id), moves).messages.map(({ from, to, name }) => `${from}→${to} ${name}`)).toEqual(names),
);

test('a response travels as a reply', () => {
  const { messages } = viewAfter(boardOf('terms'), '13').scenes[1]!;
  expect(messages.filter(({ onBoard }) => onBoard === 'traveling')).toMatchObject([{ from: 3, to: 1, name: 'Reply' }]);
});

test('terms are drawn only once the reader knows them, and labels about commits never are', () => {
  const focus = { views: ['cluster', 'logs'], hidesCommitLabels: true };
  expect(sceneAfter(boardOf('terms'), '').focus).toMatchObject({ ...focus, hidesTerms: true });
  expect(sceneAfter(boardOf('votes'), '').focus).toMatchObject(focus);
  expect(sceneAfter(boardOf('votes'), '').focus.hidesTerms).toBeUndefined();
});

test('a board is won by a second ticket for one seat, and a rescue by the first ticket', () => {
  const rescue = encoreOf('commit-rule B');
  expect(['13 w2', '13 w2 23'].map((moves) => viewAfter(boardOf('terms'), moves).isSolved)).toEqual([false, true]);
  expect(['13 13 w1', '13 13 w1 13'].map((moves) => viewAfter(rescue, moves).isSolved)).toEqual([false, true]);
});
