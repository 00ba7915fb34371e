/** Dismisses informational notices about a place in the UI when the run jumps or gets a new command. Problems stay. */
import type { Notices } from '../notices/notices.ts';
import type { SliceStore } from '../slice.ts';
import type { RunState } from './state.ts';

export function expireNoticesOnJump(store: SliceStore<RunState>, notices: Notices): void {
  store.subscribe(({ jumps, run }, previous) => {
    if (jumps === previous.jumps && run?.commands.length === previous.run?.commands.length) return;
    notices.dismissAll(({ tone, place }) => tone === 'info' && place !== '');
  });
}
