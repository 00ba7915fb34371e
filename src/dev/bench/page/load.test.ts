/** @module-tag slow */
import { expect, test } from 'vitest';
import { visitRows } from './load.mjs';

const visit = (firstPaint: number) => ({
  kilobytes: 351,
  requests: 25,
  firstPaint,
  clusterShown: 900,
  blockingTime: 0,
  busyPercent: 20,
  droppedPercent: 1,
});

test('checks only the absolute targets without another build', () => {
  const [downloaded, requests, firstPaint] = visitRows('phone', [{ own: visit(100), other: undefined }]);
  expect([downloaded?.isTargetMet, requests?.isTargetMet, firstPaint?.isTargetMet]).toEqual([false, true, undefined]);
});

test('compares the medians of a paired run with the target of each device', () => {
  const visits = [900, 240, 100].map((firstPaint) => ({ own: visit(firstPaint), other: visit(400) }));
  const [, , firstPaint, , blockingTime] = visitRows('phone', visits);
  expect(firstPaint).toMatchObject({ value: '240 ms = 0.60x', reference: '400 ms', isTargetMet: false });
  expect(blockingTime).toMatchObject({ value: '0 ms', reference: '0 ms', isTargetMet: true });
  expect(visitRows('desktop', visits)[2]?.isTargetMet).toBe(true);
});
