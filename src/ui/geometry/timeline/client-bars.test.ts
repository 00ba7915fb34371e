import { expect, test } from 'vitest';
import { placeClientBars, chooseVisibleClients, type LabeledClientBar } from './client-bars.ts';
import { rowLayout } from '../row-layout.ts';

const ROOM = { base: 0, scale: 1, width: 600, now: 600, playing: true, row: 36 };

const told = (from: number, to: number, number = 0): LabeledClientBar => ({
  bar: { id: from, outcome: 'done', from, to },
  texts: ['reads x=1'],
  number,
});

test('bars that overlap in time share the row in lanes, and the next one has it alone', () => {
  const [long, first, second, later] = placeClientBars(
    [told(0, 300), told(10, 50), told(60, 90), told(300, 400)],
    ROOM,
  );
  expect(long!.y + long!.height / 2).toBeLessThan(first!.y - first!.height / 2);
  expect([second!.y, later!.y]).toEqual([first!.y, 18]);
});

test('words stand inside a bar, else before it, else behind it', () => {
  const labels = placeClientBars([told(0, 20), told(200, 400), told(580, 600)], ROOM).map(({ label }) => label);
  expect(labels).toMatchObject([
    { x: 25, anchor: 'start' },
    { x: 205, anchor: 'start' },
    { x: 575, anchor: 'end' },
  ]);
});

test('room for one label goes to the bar of the conflict', () => {
  const labelled = (number: number) =>
    placeClientBars([told(0, 20), told(120, 140, number)], { ...ROOM, now: 140 }).map(({ label }) => label !== null);
  expect([labelled(0), labelled(1)]).toEqual([
    [true, false],
    [false, true],
  ]);
});

test('a bar that waits reaches beyond the present, and its words stay in sight', () => {
  const [waiting] = placeClientBars([told(-1e9, Infinity)], ROOM);
  expect(waiting).toMatchObject({ left: -2000, right: 2600, label: { x: 5 } });
});

test('while time stands still a bar that waits ends at the present, and words may stand behind it', () => {
  const [, waiting] = placeClientBars([told(0, 280), told(290, Infinity)], { ...ROOM, now: 300, playing: false });
  expect(waiting).toMatchObject({ right: 300, label: { x: 305 } });
});

test('many clients fold to the chosen one, its rivals and its neighbours', () => {
  expect(chooseVisibleClients(20, 4, 0, [])).toEqual([1, 2, 3, 4]);
  expect(chooseVisibleClients(20, 4, 7, [19, 2])).toEqual([2, 5, 7, 19]);
  expect(chooseVisibleClients(5, 4, 5, [])).toEqual([2, 3, 4, 5]);
  expect(chooseVisibleClients(2, 2, 9, [])).toEqual([1, 2]);
});

test('on a desk two clients take their room from the rows of the servers', () => {
  const [alone, shared] = [0, 2].map((clients) => rowLayout(5, 'desktop', 298, clients));
  expect(shared).toMatchObject({ visible: 5, clients: 2 });
  expect(shared!.height - alone!.height).toBeLessThan(10);
});

test('words keep off what covers the left edge, where half of them would read as a write', () => {
  const anchors = [0, 120].map((covered) => placeClientBars([told(150, 160)], ROOM, covered)[0]!.label?.anchor);
  expect(anchors).toEqual(['end', 'start']);
});
