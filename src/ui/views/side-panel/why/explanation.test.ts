import { expect, test, vi } from 'vitest';
import { actions } from '../../../store/index.ts';
import { voteExplanation } from '../testing/query-results.ts';
import { loadExplanation, LATEST_KEY_EVENT } from './explanation.ts';

test('without a selection the story is that of the newest key event, where there is one', async () => {
  const asked = vi.spyOn(actions, 'fetchExplanation').mockResolvedValue(voteExplanation);
  const latest = vi.spyOn(actions, 'fetchLatestKeyEvent').mockResolvedValue(null);
  expect(await loadExplanation(LATEST_KEY_EVENT)).toBeNull();
  latest.mockResolvedValue(voteExplanation.event);
  expect(await loadExplanation(LATEST_KEY_EVENT)).toBe(voteExplanation);
  expect(asked.mock.calls).toEqual([[{ about: 'event', event: voteExplanation.event!.id }]]);
  await loadExplanation({ about: 'leader' });
  expect(asked).toHaveBeenLastCalledWith({ about: 'leader' });
});
