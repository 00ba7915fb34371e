import { expect, test } from 'vitest';
import { startLesson, type LessonPhase } from '../../../content/lessons/player.ts';
import type { Lesson } from '../../../content/lessons/types.ts';
import { cluster, server, sides } from '../../../narration/testing/clusters.ts';
import type { State } from '../../store/index.ts';
import { spoilerFreeHeadline } from './headlines.ts';

const lesson: Lesson = {
  id: 'minority',
  part: 'partitions',
  title: 'The smaller side',
  goal: '',
  misconception: '',
  minutes: 3,
  sections: [],
  teacher: '',
  runs: { main: { scenario: 'minority-partition' } },
  steps: [
    { id: 'read', text: 'The network is cut.' },
    {
      id: 'ask',
      text: '',
      question: {
        text: 'Can S1 commit?',
        prompt: { kind: 'choice', answers: [] },
        until: 'end',
        observation: null,
        because: '',
      },
    },
  ],
  quiz: [],
};

/** S1 leads two of five servers, by hand, and the run is known further than it is shown. */
function stateAt(step: number, phase: LessonPhase | null, broken = false): State {
  const leader = { ...server(1), role: 'leader', currentTerm: 1, lastIndex: 1 } as const;
  const view = cluster([leader, server(2), server(3), server(4, { currentTerm: 2 }), server(5)], {
    network: sides([1, 2], [3, 4, 5]),
    ...(broken && { violations: [{ check: 'electionSafety', term: 2, servers: [1, 4] } as never] }),
  });
  const position = { ...startLesson(lesson, step), phase: phase ?? 'going' } as const;
  return {
    ...view,
    manual: true,
    branches: [],
    branch: 1,
    end: { now: view.clock + 9000, events: 9 },
    lesson: phase === null ? null : { lesson, fromScenario: false, position, draft: null, grade: null, handCounts: [] },
  } as unknown as State;
}

test('a class is told how the run stands: neither whose move it is nor how far it is known', () => {
  for (const state of [stateAt(0, null), stateAt(0, 'reading'), stateAt(1, 'explaining')]) {
    const { text, support } = spoilerFreeHeadline(state);
    expect(text).toBe('S1 is the leader of term 1 but can’t commit new entries');
    expect(support).not.toMatch(/recorded up to|clock is stopped/);
  }
});

test('on the way to a question nothing is judged, on the way to a step without one all is', () => {
  expect(spoilerFreeHeadline(stateAt(1, 'going'))).toMatchObject({ text: 'The smaller side', support: 'Step 2 of 2' });
  expect(spoilerFreeHeadline(stateAt(0, 'going')).text).toBe('S1 is the leader of term 1 but can’t commit new entries');
});

test('while a question is open the headline judges nothing, and does not say that something broke', () => {
  for (const phase of ['asking', 'watching', 'observing', 'replaying'] as const)
    for (const broken of [false, true])
      expect(spoilerFreeHeadline(stateAt(1, phase, broken))).toEqual({
        term: 2,
        text: 'The smaller side',
        support: 'Step 2 of 2',
        broken: false,
      });
  expect(spoilerFreeHeadline(stateAt(1, 'going', true)).broken).toBe(false);
  expect(spoilerFreeHeadline(stateAt(1, 'explaining', true)).broken).toBe(true);
});
