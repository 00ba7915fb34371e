/** @module-tag slow */
import { act, screen, within } from '@testing-library/react';
import { describe, expect, onTestFinished, test } from 'vitest';
import { press, pressOn } from '#ui/testing/input.ts';
import { button, openCluster, tab } from '#ui/testing/playground.ts';
import { renderApp, user, waitUntil } from '#ui/testing/render-app.tsx';

function resizeWindow(innerWidth: number, innerHeight: number): void {
  Object.assign(window, { innerWidth, innerHeight }).dispatchEvent(new Event('resize'));
}

async function openClusterIn(width: number, height: number): Promise<void> {
  const { innerWidth, innerHeight } = window;
  onTestFinished(() => act(() => resizeWindow(innerWidth, innerHeight)));
  resizeWindow(width, height);
  await openCluster();
}

const queryTimeline = () => screen.queryByRole('region', { name: /^Timeline/ });
const queryCluster = () => screen.queryByRole('region', { name: 'Cluster' });
const queryLogs = () => screen.queryByRole('region', { name: 'Logs' });

test('on a laptop, the timeline opens from the menu or with E, and zooms with Z or the menu', async () => {
  await openClusterIn(1366, 657);
  expect(queryTimeline()).toBeNull();
  await user.click(button('More playback actions'));
  await user.click(screen.getByRole('menuitem', { name: /^(Show|Hide) (the )?timeline/ }));
  expect(queryTimeline()).toBeVisible();
  const axisLabels = () => queryTimeline()!.textContent;
  const labelsBefore = axisLabels();
  await press('z');
  expect(axisLabels()).not.toBe(labelsBefore);
  await user.click(button('More playback actions'));
  await user.click(screen.getByRole('menuitem', { name: /^Zoom out/ }));
  expect(axisLabels()).toBe(labelsBefore);

  await user.click(button('More playback actions'));
  await user.click(screen.getByRole('menuitem', { name: /^(Show|Hide) (the )?timeline/ }));
  expect(queryTimeline()).toBeNull();
  await press('e');
  expect(queryTimeline()).toBeVisible();
  await press('e');
  expect([queryTimeline(), queryLogs()]).toEqual([null, null]);
  await press('e');
  expect(queryLogs()).toBeVisible();
  expect(queryTimeline()).toBeNull();
});

describe('on a phone', () => {
  const isPanelOpen = () => screen.queryByRole('button', { name: /^The panel is collapsed/ }) === null;
  const closePanel = () => pressOn(button(/^The panel is half open/), 'ArrowDown');

  test('a small one switches between the cluster and the logs, and a tool brings the cluster back', async () => {
    await openClusterIn(375, 553);
    expect(queryLogs()).toBeNull();
    await user.click(button('Show the logs'));
    expect([queryCluster(), queryLogs()]).toEqual([null, expect.anything()]);
    await user.click(button('Show the cluster'));
    expect(queryLogs()).toBeNull();

    await user.click(button('Show the logs'));
    await user.click(button(/^Crash/));
    expect(queryCluster()).toBeVisible();
  });

  test.each([664, 780])(
    'at %i px, the open panel takes exactly the room of the logs and the suggestion',
    async (height) => {
      await openClusterIn(390, height);
      const { style } = document.querySelector<HTMLElement>('[data-panel]')!;
      const heightOf = (part: string): number => parseInt(style.getPropertyValue(`--${part}-height`));
      expect([queryCluster(), queryLogs()]).toEqual([expect.anything(), expect.anything()]);
      const room = heightOf('sheet') + heightOf('stacked-logs') + heightOf('suggestion');
      await press('2');
      expect(queryLogs()).toBeNull();
      expect(heightOf('sheet')).toBe(room);
    },
  );

  test('the panel is open while something is selected, or from a tap on a tab until it is closed', async () => {
    await openClusterIn(390, 664);
    expect(isPanelOpen()).toBe(false);
    await press('Shift+ArrowRight');
    expect(button('Clear the selection')).toBeInTheDocument();
    expect(isPanelOpen()).toBe(false);
    await press('2');
    expect(isPanelOpen()).toBe(true);
    await press('Escape');
    expect(isPanelOpen()).toBe(false);

    await user.click(tab('Events'));
    await press('2');
    await press('Escape');
    expect(isPanelOpen()).toBe(true);
    await closePanel();
    expect(isPanelOpen()).toBe(false);
    await press('2');
    await press('Escape');
    expect(isPanelOpen()).toBe(false);
  });

  test('on a tall one, the open panel leaves the view in which something was selected', async () => {
    await openClusterIn(390, 844);
    await press('Space');
    await waitUntil(() => within(queryLogs()!).getAllByRole('gridcell', { name: /no-op/ }));
    await press('Space');
    const logs = queryLogs()!;
    expect(queryCluster()).toBeVisible();
    await user.click(within(logs).getAllByRole('gridcell', { name: /no-op/ })[0]!);
    expect([isPanelOpen(), queryCluster()]).toEqual([true, null]);
    expect(queryLogs()).toBe(logs);
    await closePanel();
    await press('2');
    expect([isPanelOpen(), queryLogs()]).toEqual([true, null]);
    expect(queryCluster()).toBeVisible();
  });

  test('a link opens the panel if it names a tab, or if its run has notes', async () => {
    await openClusterIn(390, 664);
    const { hash } = window.location;
    await user.click(tab(/^Safety/));
    await waitUntil(() => expect(window.location.hash).not.toBe(hash));
    for (const [link, size] of [
      [window.location.hash, /^The panel is half open/],
      [hash, /^The panel is collapsed/],
      ['#three-servers?view=cluster', /^The panel is half open/],
    ] as const) {
      await renderApp(link, { emptyStorage: true });
      expect(button(size), link).toBeVisible();
    }
  });

  test('turned on its side, it has the panel beside the cluster', async () => {
    await openClusterIn(390, 664);
    const panelSize = () => document.querySelector('[data-panel]')!.getAttribute('data-panel-size');
    expect(panelSize()).toBe('collapsed');
    act(() => resizeWindow(740, 340));
    expect(panelSize()).toBe('half');
  });
});
