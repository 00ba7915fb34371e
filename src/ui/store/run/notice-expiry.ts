/** Dismisses informational notices that have a topic when the run jumps or gets a new command. Problems stay. */
import type { Notices } from '../notices/notices.ts';
import type { SliceStore } from '../slice.ts';
import type { RunState } from './state.ts';

export function expireNoticesOnJump(store: SliceStore<RunState>, notices: Notices): void {
  store.subscribe(({ jumpCount, run }, previous) => {
    if (jumpCount === previous.jumpCount && run?.commands.length === previous.run?.commands.length) return;
    notices.dismissAll(({ severity, topic }) => severity === 'info' && topic !== '');
  });
}
