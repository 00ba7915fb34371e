import { screen, within } from '@testing-library/react';
import { beforeEach, describe, expect, test } from 'vitest';
import { type State, useStore } from '../../store/index.ts';
import { renderView } from '../../testing/render-view.ts';
import { loadSampleState } from '../../testing/show-scene.ts';
import { moreMenuItems, timeMenuItems } from './menus.tsx';
import { Transport } from './Transport.tsx';
import { transportText } from './text.ts';

const button = (name: string) => screen.getByRole('button', { name });
const menuItemIds = (narrow: boolean) => moreMenuItems(useStore.getState(), narrow).map(({ id }) => id);

describe('the playback controls', () => {
  test('have buttons for playing, stepping and jumping to key events', () => {
    renderView(<Transport />);
    for (const name of [
      transportText.play,
      transportText.stepBack,
      transportText.step,
      transportText.nextKeyEvent,
      transportText.moreNavigation,
    ])
      expect(button(name)).toBeVisible();
  });

  test('name the action that Undo reverts, or say that there is nothing to undo', () => {
    renderView(<Transport />);
    // The sample state's `undoLabel` is 'partition'.
    expect(button('partition')).toBeVisible();
    renderView(<Transport />, { undoLabel: '' });
    expect(button(transportText.nothingToUndo)).toBeVisible();
  });

  test('show the actual speed only with Auto, or if the simulation cannot keep up', () => {
    const shownSpeed = (changes: Partial<State>) =>
      within(renderView(<Transport />, { playing: true, ...changes })).queryByText(/×$/, { selector: 'output' });
    expect(shownSpeed({ speedMode: { kind: 'auto' }, speed: 0.0512 })).toHaveTextContent('0.051×');
    expect(shownSpeed({ speedMode: { kind: 'fixed', speed: 1 }, speed: 1 })).toBeNull();
    expect(shownSpeed({ speedMode: { kind: 'fixed', speed: 100 }, speed: 19.8, isTooSlow: true })).toHaveTextContent(
      '20× of 100×',
    );
  });

  test('have a button that returns from the space-time diagram', () => {
    renderView(<Transport />, { historyView: 'spaceTime' });
    expect(button(transportText.backToCluster)).toBeVisible();
  });
});

describe('the More menu', () => {
  beforeEach(() => loadSampleState());

  test('includes every action that has no button on a phone', () => {
    const hiddenIds = [...timeMenuItems().map(({ id }) => id), 'redo', 'spaceTime'];
    expect(hiddenIds.filter((id) => !menuItemIds(true).includes(id))).toEqual([]);
  });

  test('offers to switch to the clock that is not in use', () => {
    expect(menuItemIds(false)).toContain('manual');
    loadSampleState({ isManualClock: true });
    expect(menuItemIds(false)).toContain('auto');
    expect(menuItemIds(false)).not.toContain('manual');
  });

  test('explains why the bookmark and branch lists are unavailable', () => {
    const unavailableReason = (id: string) =>
      moreMenuItems(useStore.getState(), false).find((item) => item.id === id)?.disabledReason;
    expect(unavailableReason('bookmarks')).toBe(transportText.noBookmarks);
    expect(unavailableReason('branches')).toBe(transportText.noBranches);
    loadSampleState({ bookmarks: [{ id: 1, branch: 1, moment: { events: 1, now: 1 }, note: '' }] });
    expect(unavailableReason('bookmarks')).toBe('');
  });
});
