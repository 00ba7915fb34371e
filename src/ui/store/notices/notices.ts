/** Shows short messages to the user. Every other slice reports its problems here. */
import type { SliceStore } from '../slice.ts';
import type { Notice, NoticeState } from './state.ts';

export interface NoticeActions {
  /** Shows an informational notice. A notice with a button stays until the user responds. */
  showNotice(text: string, button?: Notice['button']): void;
  dismissNotice(id: number): void;
}

export interface Notices {
  readonly actions: NoticeActions;
  /** Replaces the previous notice with the same topic. A notice without a topic replaces one with the same text. */
  show(severity: Notice['severity'], text: string, topic?: string, button?: Notice['button']): void;
  dismissAll(matches: (notice: Notice) => boolean): void;
}

const MAX_NOTICES = 4;

/** Whether the notice needs no response. Only the newest such notice is kept, so that they don't pile up. */
const isTransient = ({ severity, button }: Notice): boolean => severity === 'info' && button === undefined;

export function createNotices({ getState, setState }: SliceStore<NoticeState>): Notices {
  let lastId = 0;

  function show(severity: Notice['severity'], text: string, topic = '', button?: Notice['button']): void {
    const notice = { id: ++lastId, severity, text, topic, ...(button && { button }) };
    const isReplaced = (earlier: Notice) =>
      (earlier.topic === topic && (topic !== '' || earlier.text === text)) ||
      (isTransient(earlier) && isTransient(notice));
    const remainingNotices = getState().notices.filter((earlier) => !isReplaced(earlier));
    setState({ notices: [...remainingNotices, notice].slice(-MAX_NOTICES) });
  }

  function dismissAll(matches: (notice: Notice) => boolean): void {
    const { notices } = getState();
    if (notices.some(matches)) setState({ notices: notices.filter((notice) => !matches(notice)) });
  }

  return {
    show,
    dismissAll,
    actions: {
      showNotice: (text, button) => show('info', text, '', button),
      dismissNotice: (id) => dismissAll((notice) => notice.id === id),
    },
  };
}
