import { expect, test } from 'vitest';
import { placeClientBars, chooseVisibleClients, type LabeledClientBar } from './client-bars.ts';
import { rowLayout } from '../row-layout.ts';

const AREA = { originTime: 0, scale: 1, width: 600, now: 600, playing: true, rowHeight: 36 };

// `conflictNumber` is the bar's position in a linearizability conflict, starting at 1, or 0 if it is not part of one.
const barFor = (from: number, to: number, conflictNumber = 0): LabeledClientBar => ({
  bar: { id: from, outcome: 'done', from, to },
  labelVariants: ['reads x=1'],
  conflictNumber,
});

test('splits a row into lanes only where bars overlap in time', () => {
  const [longBar, firstShortBar, secondShortBar, laterBar] = placeClientBars(
    [barFor(0, 300), barFor(10, 50), barFor(60, 90), barFor(300, 400)],
    AREA,
  );
  expect(longBar!.y + longBar!.height / 2).toBeLessThan(firstShortBar!.y - firstShortBar!.height / 2);
  expect([secondShortBar!.y, laterBar!.y]).toEqual([firstShortBar!.y, 18]);
});

test('places a label inside its bar if it fits, and otherwise before or after it', () => {
  const labels = placeClientBars([barFor(0, 20), barFor(200, 400), barFor(580, 600)], AREA).map(({ label }) => label);
  expect(labels).toMatchObject([
    { x: 28, anchor: 'start' },
    { x: 205, anchor: 'start' },
    { x: 572, anchor: 'end' },
  ]);
});

test('gives the only free label position to the bar that is part of a conflict', () => {
  const whichAreLabeled = (conflictNumber: number) =>
    placeClientBars([barFor(0, 20), barFor(120, 140, conflictNumber)], { ...AREA, now: 140 }).map(
      ({ label }) => label !== null,
    );
  expect([whichAreLabeled(0), whichAreLabeled(1)]).toEqual([
    [true, false],
    [false, true],
  ]);
});

test('extends a pending bar past the playhead during playback, and keeps its label in view', () => {
  const [pendingBar] = placeClientBars([barFor(-1e9, Infinity)], AREA);
  expect(pendingBar).toMatchObject({ left: -2000, right: 2600, label: { x: 5 } });
});

test('ends a pending bar at the playhead while paused, and allows a label after it', () => {
  const [, pendingBar] = placeClientBars([barFor(0, 280), barFor(290, Infinity)], {
    ...AREA,
    now: 300,
    playing: false,
  });
  expect(pendingBar).toMatchObject({ right: 300, label: { x: 308 } });
});

test('shows the selected client, then conflicting clients, then neighbors if not all clients fit', () => {
  // The arguments are the client count, the row count, the selected client (0 for none), and the conflicting clients.
  expect(chooseVisibleClients(20, 4, 0, [])).toEqual([1, 2, 3, 4]);
  expect(chooseVisibleClients(20, 4, 7, [19, 2])).toEqual([2, 5, 7, 19]);
  expect(chooseVisibleClients(5, 4, 5, [])).toEqual([2, 3, 4, 5]);
  expect(chooseVisibleClients(2, 2, 9, [])).toEqual([1, 2]);
});

test('makes room for two clients by shrinking the server rows on a desktop', () => {
  // Five servers, with 298 px of available height.
  const [withoutClients, withClients] = [0, 2].map((clients) => rowLayout(5, 'desktop', 298, clients));
  expect(withClients).toMatchObject({ visibleRowCount: 5, clientRowCount: 2 });
  expect(withClients!.height - withoutClients!.height).toBeLessThan(10);
});

test('keeps labels clear of the covered left edge, where a half-hidden read would look like a write', () => {
  const anchors = [0, 120].map(
    (coveredWidth) => placeClientBars([barFor(150, 160)], AREA, coveredWidth)[0]!.label?.anchor,
  );
  expect(anchors).toEqual(['end', 'start']);
});
