import { expect, test } from 'vitest';
import { createRoute } from '../../../geometry/stage/routes.ts';
import { live } from '../../../store/index.ts';
import { createStageAnimator, type AnimatedMessage } from './animator.ts';

/** Returns a fake element that records the attributes written to it. */
function element() {
  const written: Record<string, string> = {};
  return { written, setAttribute: (name: string, value: string) => void (written[name] = value) };
}
const elements = () => ({ root: element(), trail: element(), glyph: element(), label: element() });
type Elements = Parameters<ReturnType<typeof createStageAnimator>['addMessage']>[2];

test('moves the glyph along a curved route, with the trail ending at the glyph', () => {
  const animator = createStageAnimator();
  const route = { ...createRoute({ x: 0, y: 0 }, { x: 400, y: 0 }, 0), curve: { height: 40, span: 400 } };
  const fakeElements = elements();
  // `live` is the mutable playback state that the animation loop reads.
  const { playhead } = live;
  live.playhead = 50;
  animator.addMessage(
    1,
    { route, sentAt: 0, deliverAt: 100, fixedFraction: null, labelPlacement: null, labelWidth: 0 },
    fakeElements as unknown as Elements,
  );
  expect(animator.messagePosition(1)).toEqual({ x: 200, y: 40 });
  expect(fakeElements.glyph.written['transform']).toBe('translate(200.0 40.0)');
  // The matrix maps the end of the unit curve, (1, 1), to the glyph at (200, 80 - 40).
  expect(fakeElements.trail.written['transform']).toBe('matrix(200.0 80.00 0 -40.0000 0 0)');
  live.playhead = playhead;
});

test.each([
  ['straight', null],
  ['curved', { height: 4, span: 900 }],
])('the trail of a %s flight never has a scale of 0, which WebKit does not recover from', (_, curve) => {
  const route = { ...createRoute({ x: 0, y: 0 }, { x: 900, y: 0 }, 0), ...(curve && { curve }) };
  const fakeElements = elements();
  const message = {
    route,
    sentAt: live.playhead,
    deliverAt: live.playhead + 100,
    fixedFraction: null,
    labelPlacement: null,
    labelWidth: 0,
  };
  createStageAnimator().addMessage(1, message, fakeElements as unknown as Elements);
  const numbers = fakeElements.trail.written['transform']!.split(/[() ]/).slice(1, -1).map(Number);
  const scales = curve ? [numbers[0]!, numbers[3]!] : numbers;
  expect(scales.map((scale) => Math.abs(scale) > 0)).toEqual([true, true]);
});

test('hides a label while another message passes over it', () => {
  const animator = createStageAnimator();
  const at = (x: number, y: number) => ({ x, y });
  const sharedProps = { sentAt: 0, deliverAt: 100, fixedFraction: null, labelWidth: 60 };
  const labeledMessage: AnimatedMessage = {
    ...sharedProps,
    route: createRoute(at(0, 100), at(400, 100), 0),
    labelPlacement: { x: 0, y: -23, anchor: 'middle', minDistance: 0, maxDistance: 400 },
  };
  // Crosses the label when both messages are halfway.
  const crossingMessage: AnimatedMessage = {
    ...sharedProps,
    route: createRoute(at(200, -60), at(200, 220), 0),
    labelPlacement: null,
  };
  const fakeElements = elements();
  animator.addMessage(1, labeledMessage, fakeElements as unknown as Elements);
  animator.addMessage(2, crossingMessage, elements() as unknown as Elements);
  const savedState = { playhead: live.playhead, playing: live.playing };
  const labelTransformAt = (playhead: number, playing = true) => {
    Object.assign(live, { playhead, playing });
    animator.drawFrame();
    return fakeElements.label.written['transform'];
  };
  expect(labelTransformAt(20)).toBe('translate(80.0 0)');
  expect(labelTransformAt(50)).toBe('scale(0)');
  expect(labelTransformAt(80)).toBe('translate(320.0 0)');
  // While paused, labels are placed clear of all messages, so they stay visible.
  expect(labelTransformAt(50, false)).toBe('translate(200.0 0)');
  Object.assign(live, savedState);
});
