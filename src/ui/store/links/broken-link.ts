/** An address that cannot be opened: it is told of, can be copied, and stays in the address bar until the reader goes on. */
import type { StoreEnvironment } from '../environment.ts';
import type { Notices } from '../notices/notices.ts';
import type { NoticeState } from '../notices/state.ts';
import type { SliceStore } from '../slice.ts';
import { linkText } from './text.ts';

export interface BrokenLink {
  /** What stands behind `#`. */
  readonly hash: string;
  /** The whole address as it stood there. */
  readonly address: string;
}

export interface BrokenLinkNotice {
  /** `told`: what is said; `shown`: the address of what is shown meanwhile. */
  show(told: string, refused: BrokenLink, shown: () => Promise<string>): void;
  /** Whether the address bar keeps what it says, though this is the address of what is shown. */
  shouldKeepUrl(hash: string): Promise<boolean>;
  /** Something else stands in the address bar. */
  end(): void;
}

interface BrokenLinkCallbacks {
  /** Has it stand in the address bar again. */
  readonly restore: (hash: string) => void;
  /** The reader has dismissed what was said. */
  readonly dismissed: () => void;
}

export const LINK_NOTICE_PLACE = 'address';

interface Dependencies {
  readonly store: SliceStore<NoticeState>;
  readonly environment: Pick<StoreEnvironment, 'copy'>;
  readonly notices: Notices;
}

export function createBrokenLinkNotice(
  { store, environment, notices }: Dependencies,
  { restore, dismissed }: BrokenLinkCallbacks,
): BrokenLinkNotice {
  /** The address of what is shown, as long as nothing was done since the other one was refused. */
  let untouched: Promise<string> | null = null;

  store.subscribe((state, before) => {
    if (untouched === null || state.notices === before.notices) return;
    if (state.notices.some(({ place, tone }) => place === LINK_NOTICE_PLACE && tone === 'problem')) return;
    untouched = null;
    dismissed();
  });

  function show(told: string, refused: BrokenLink, shown: () => Promise<string>): void {
    const copy = async () => {
      if (await environment.copy(refused.address)) return notices.show('info', linkText.copied, LINK_NOTICE_PLACE);
      // What was done meanwhile may have put another one there.
      restore(refused.hash);
      show(linkText.copyRefused, refused, shown);
    };
    notices.show('problem', told, LINK_NOTICE_PLACE, { label: linkText.copy, run: () => void copy() });
    // What cannot be written has no address that could take its place.
    untouched = shown().catch(() => '');
  }

  return {
    show,
    shouldKeepUrl: async (hash) => untouched !== null && (await untouched) === hash,
    end: () => (untouched = null),
  };
}
