import { ClusterPage } from '../../support/cluster.ts';
import { expect, test } from '../../support/test.ts';

test('the simulation runs in a Worker and streams at most one frame at a time', async ({ page }) => {
  await page.addInitScript(() => {
    const counts = { requests: 0, responses: 0, maxPending: 0 };
    Object.assign(window, { counts });
    window.Worker = class extends Worker {
      constructor(...args: ConstructorParameters<typeof Worker>) {
        super(...args);
        this.addEventListener(
          'message',
          ({ data }) => (counts.responses += Number(data.reply.value?.isFullState !== undefined)),
        );
      }
      override postMessage(message: { request: { type: string } }): void {
        if (['advance', 'openRun', 'step', 'runCommand', 'undo', 'redo'].includes(message.request.type))
          counts.requests++;
        counts.maxPending = Math.max(counts.maxPending, counts.requests - counts.responses);
        super.postMessage(message);
      }
    };
  });
  const cluster = new ClusterPage(page);
  const counts = () => page.evaluate(() => (window as unknown as { counts: Record<string, number> }).counts);
  await cluster.open();
  await cluster.button('Play').click();
  await expect.poll(async () => (await counts())['responses']).toBeGreaterThan(20);
  expect(page.workers()).toHaveLength(1);
  await cluster.pause();
  expect((await counts())['maxPending']).toBe(1);
});
