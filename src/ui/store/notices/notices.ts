/** Shows short messages to the user. Every other slice reports its problems here. */
import type { SliceStore } from '../slice.ts';
import type { Notice, NoticeState } from './state.ts';

export interface NoticeActions {
  /** Shows an informational notice. A notice with a button stays until the user responds. */
  say(text: string, act?: Notice['act']): void;
  dismissNotice(id: number): void;
}

export interface Notices {
  readonly actions: NoticeActions;
  /** Replaces the previous notice at the same place. A notice without a place replaces one with the same text. */
  say(tone: Notice['tone'], text: string, at?: string, act?: Notice['act']): void;
  dismissAll(matches: (notice: Notice) => boolean): void;
}

const MAX_NOTICES = 4;

export function createNotices({ getState, setState }: SliceStore<NoticeState>): Notices {
  let lastId = 0;

  function say(tone: Notice['tone'], text: string, at = '', act?: Notice['act']): void {
    const others = getState().notices.filter((notice) => notice.at !== at || (at === '' && notice.text !== text));
    const notice = { id: ++lastId, tone, text, at, ...(act && { act }) };
    setState({ notices: [...others, notice].slice(-MAX_NOTICES) });
  }

  function dismissAll(matches: (notice: Notice) => boolean): void {
    const { notices } = getState();
    if (notices.some(matches)) setState({ notices: notices.filter((notice) => !matches(notice)) });
  }

  return {
    say,
    dismissAll,
    actions: {
      say: (text, act) => say('info', text, '', act),
      dismissNotice: (id) => dismissAll((notice) => notice.id === id),
    },
  };
}
