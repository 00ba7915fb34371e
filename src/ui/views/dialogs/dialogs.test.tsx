import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test } from 'vitest';
import { assessMembershipChange } from '../../components/membership/change-assessment.ts';
import { scene } from '../../testing/scene.ts';
import { OFFERED_CONDITIONS } from '../../../narration/navigation/run-until.ts';
import { KEY_EVENT_KINDS } from '../../store/index.ts';
import { showScene } from '../../testing/show-scene.ts';
import { BookmarksDialog } from './BookmarksDialog.tsx';
import { BranchesDialog } from './BranchesDialog.tsx';
import { MembershipChangeDialog } from './MembershipChangeDialog.tsx';
import { GoToTimeDialog } from './GoToTimeDialog.tsx';
import { RunUntilDialog } from './RunUntilDialog.tsx';
import { KeyEventsDialog } from './KeyEventsDialog.tsx';
import { dialogText } from './text.ts';

const nothing = () => undefined;

test('every condition of the registry can be run until', () => {
  showScene();
  const html = renderToStaticMarkup(<RunUntilDialog onClose={nothing} />);
  for (const { label } of OFFERED_CONDITIONS) expect(html).toContain(label);
});

test('every kind of key event can be chosen, and the chosen ones are checked', () => {
  showScene({ interests: ['commit', 'fault'] });
  const html = renderToStaticMarkup(<KeyEventsDialog onClose={nothing} />);
  for (const interest of KEY_EVENT_KINDS) expect(html).toContain(dialogText.stops.interests[interest]);
  expect(html.match(/checked=""/g)).toHaveLength(2);
});

test('the field for a time begins with the present and says how far the run is known', () => {
  showScene({ end: { events: 300, now: 3_204_000 } });
  const html = renderToStaticMarkup(<GoToTimeDialog onClose={nothing} />);
  expect(html).toContain('value="1.288"');
  expect(html).toContain('3.204');
});

test('bookmarks are listed in the order of time, with their notes', () => {
  const mark = (id: number, now: number, note: string) => ({ id, branch: 1, moment: { events: id, now }, note });
  showScene({ bookmarks: [mark(1, 2_000_000, 'late'), mark(2, 1_000_000, 'early')] });
  const html = renderToStaticMarkup(<BookmarksDialog onClose={nothing} />);
  expect(html.indexOf('early')).toBeLessThan(html.indexOf('late'));
  showScene();
  expect(renderToStaticMarkup(<BookmarksDialog onClose={nothing} />)).toContain(dialogText.bookmarks.none);
});

test('branches are listed where no strip has room for them; the last one stays', () => {
  const branch = {
    name: '',
    parent: 0,
    fork: { events: 0, now: 0 },
    firstCommand: null,
    end: { events: 9, now: 9 },
    leader: null,
  };
  showScene({ branch: 1, branches: [{ id: 1, ...branch }] });
  const html = renderToStaticMarkup(<BranchesDialog onClose={nothing} />);
  expect(html).toContain('aria-current="true"');
  expect(html).toContain('aria-disabled="true"');
});

describe('the members', () => {
  const text = () => renderToStaticMarkup(<MembershipChangeDialog onClose={nothing} />);

  test('are chosen among the servers there are and the next new ones', () => {
    showScene({ size: 3, members: { ...scene.members, now: { voters: [1, 2], outgoing: [], learners: [3] } } });
    const html = text();
    const places = [...html.matchAll(/aria-label="(S\d[^"]*)".*?checked=""[^>]*\/><span>([^<]*)/g)];
    expect(places.map(([, name, place]) => `${name}: ${place}`)).toEqual([
      'S1: Voter',
      'S2: Voter',
      'S3: Learner',
      'S4, new: No member',
      'S5, new: No member',
    ]);
    expect(html).toContain('These are the members already.');
    expect(html).toContain('aria-disabled="true"');
  });

  const before = { voters: [1, 2, 3], learners: [] };
  test.each([
    ['one more', [1, 2, 3, 4], [], true, /^One step: .*\(MC-1\)\. Before that, S4 catches up/],
    [
      'two more',
      [1, 2, 3, 4, 5],
      [],
      true,
      /^Two steps\. First a majority of S1–3 and a majority of S1–5 must both agree/,
    ],
    ['others', [3, 4, 5], [], true, /\(JC-1\)\. Before that, S4 and S5 catch up/],
    ['a learner', [1, 2, 3], [4], true, /^One step\. Learners do not count/],
    ['nobody', [], [], false, /at least one voter/],
    ['S5 without S4', [1, 2, 3, 5], [], false, /^S5 is new.* choose S4 as well/],
    ['the same', [1, 2, 3], [], false, /already/],
  ] as const)('%s: it says what that takes before anybody confirms it', (_, voters, learners, isPossible, says) => {
    const verdict = assessMembershipChange(before, { voters, learners }, 3, false);
    expect(verdict.isPossible).toBe(isPossible);
    expect(verdict.text).toMatch(says);
  });

  test('with MC-1 off several change at once, and it says what that risks', () => {
    const { text } = assessMembershipChange(before, { voters: [1, 2, 3, 4, 5], learners: [] }, 3, true);
    expect(text).toMatch(/^One step, as MC-1 is off\. An old and a new majority may have no server in common\./);
  });
});
