import { renderToStaticMarkup } from 'react-dom/server';
import { beforeEach, describe, expect, test } from 'vitest';
import { useStore } from '../../store/index.ts';
import { showScene } from '../../testing/show-scene.ts';
import { moreMenuItems, timeMenuItems } from './menus.tsx';
import { Transport } from './Transport.tsx';
import { transportText } from './text.ts';

const html = () => renderToStaticMarkup(<Transport />);
const ids = (narrow: boolean) => moreMenuItems(useStore.getState(), narrow).map(({ id }) => id);

beforeEach(() => showScene());

describe('the transport', () => {
  test('leads through time, one event at a time and by what matters', () => {
    for (const name of [
      transportText.play,
      transportText.stepBack,
      transportText.step,
      transportText.nextKey,
      transportText.otherMoves,
    ])
      expect(html()).toContain(name);
  });

  test('names what undo takes back, and says when there is nothing', () => {
    expect(html()).toContain('aria-label="partition"');
    showScene({ undoLabel: '' });
    expect(html()).toContain(`aria-label="${transportText.nothingToUndo}"`);
  });

  test('says how fast it really goes only while that is not what was set', () => {
    showScene({ playing: true, speedMode: { kind: 'auto' }, speed: 0.0512 });
    expect(html()).toContain('0.051×</output>');
    showScene({ playing: true, speedMode: { kind: 'fixed', speed: 1 }, speed: 1 });
    expect(html()).not.toContain('×</output>');
    showScene({ playing: true, speedMode: { kind: 'fixed', speed: 100 }, speed: 19.8, tooSlow: true });
    expect(html()).toContain('20× of 100×');
  });

  test('leads back from the space-time diagram', () => {
    showScene({ dock: 'spaceTime' });
    expect(html()).toContain(transportText.toStage);
  });
});

describe('what the menus offer', () => {
  test('on a phone all that has no button there', () => {
    const beyond = [...timeMenuItems().map(({ id }) => id), 'redo', 'spaceTime'];
    expect(beyond.filter((id) => !ids(true).includes(id))).toEqual([]);
  });

  test('the other clock', () => {
    expect(ids(false)).toContain('manual');
    showScene({ manual: true });
    expect(ids(false)).toContain('auto');
    expect(ids(false)).not.toContain('manual');
  });

  test('says why there is nothing to list', () => {
    const why = (id: string) => moreMenuItems(useStore.getState(), false).find((offer) => offer.id === id)?.unavailable;
    expect(why('bookmarks')).toBe(transportText.noBookmarks);
    expect(why('branches')).toBe(transportText.noBranches);
    showScene({ bookmarks: [{ id: 1, branch: 1, moment: { events: 1, now: 1 }, note: '' }] });
    expect(why('bookmarks')).toBe('');
  });
});
