/** Gives the run to others: as a link, as a trace, as a table. */
import type { StoreEnvironment } from '../environment.ts';
import type { LessonState } from '../lessons/state.ts';
import type { RunCapture } from '../lifecycle/run-capture.ts';
import type { LinkStart, RunHashWriter } from '../links/link-writer.ts';
import type { WorkerSession } from '../run/session.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import type { DeviceStorage } from '../storage/device-storage.ts';
import { storeText } from '../text.ts';
import type { ViewState } from '../view/state.ts';

export interface ShareLink {
  /** The whole address. */
  readonly link: string;
  /** The part from `#` on, with it. */
  readonly hash: string;
  /** Commands of the run that travel in it. */
  readonly commands: number;
  readonly servers: number;
  /** Branches that travel beside the shown one. */
  readonly branches: number;
  /** It is longer than what every chat program carries: a file is the way out. */
  readonly tooLong: boolean;
  /** Others cannot open it: it points to this machine, or to a file. */
  readonly local: boolean;
}

export interface SharingActions {
  /** Null when there is no run yet. */
  fetchLink(opensAt: LinkStart): Promise<ShareLink | null>;
  /** Where others find this page: '' for where it is. Remembered on this device. The answer is '' or what is wrong. */
  setShareBaseUrl(address: string): string;
  /** As it is set; the default of the build, or where the page is. */
  getShareBaseUrl(): string;
  /** Lines of the trace; `next` goes on from there and is null after the last. */
  fetchTrace(from: number): Promise<{ readonly lines: string; readonly next: number | null } | null>;
  /** All events up to the end of what is known, as CSV. */
  fetchEventTable(): Promise<string | null>;
  /** The hash of the state that is shown: equal states have equal hashes, here and everywhere. */
  fetchStateHash(): Promise<string | null>;
}

/** Under which the address for others is stored. */
const KEY = 'address';
/** A message of some chat programs holds no more characters. */
const LONGEST = 2000;
/** Characters of a trace at once. */
const TRACE_PART = 400_000;

interface Dependencies {
  readonly store: SliceStore<ViewState & RunState & LessonState>;
  readonly environment: Pick<StoreEnvironment, 'getPageUrl' | 'getDefaultBaseUrl'>;
  readonly storage: DeviceStorage;
  readonly session: Pick<WorkerSession, 'request'>;
  readonly capture: Pick<RunCapture, 'fetchBranches'>;
  readonly writeRunHash: RunHashWriter;
}

export function createSharing({
  store,
  environment,
  storage,
  session,
  capture,
  writeRunHash,
}: Dependencies): SharingActions {
  const { getState } = store;
  let given: string | null = null;

  function getShareBaseUrl(): string {
    given ??= storage.load(KEY, (value) => (typeof value === 'string' && problemOf(value) === '' ? value : '')) ?? '';
    return given || environment.getDefaultBaseUrl() || environment.getPageUrl();
  }

  return {
    getShareBaseUrl,
    setShareBaseUrl(typed) {
      const to = typed.trim().replace(/^https?:/i, (scheme) => scheme.toLowerCase());
      const problem = problemOf(to);
      if (problem !== '') return problem;
      given = to;
      storage.save(KEY, to);
      return '';
    },
    async fetchLink(opensAt) {
      const state = getState();
      const { run, branches } = state;
      if (run === null) return null;
      const hash = `#${await writeRunHash({ state, branches: await capture.fetchBranches(), opensAt })}`;
      const link = getShareBaseUrl() + hash;
      const isBare = opensAt === 'blank' || opensAt === 'step';
      return {
        link,
        hash,
        commands: isBare ? 0 : run.commands.length,
        servers: run.options.servers,
        branches: isBare ? 0 : branches.length - 1,
        tooLong: link.length > LONGEST,
        local: isLocalUrl(link),
      };
    },
    async fetchTrace(from) {
      const reply = await session.request({ type: 'exportTrace', from, limit: TRACE_PART });
      return reply?.value ?? null;
    },
    fetchEventTable: () => import('./event-table.ts').then(({ fetchEventTable }) => fetchEventTable(session)),
    async fetchStateHash() {
      const reply = await session.request({ type: 'getStateHash' });
      return reply?.ok ? (reply.value >>> 0).toString(16).padStart(8, '0') : null;
    },
  };
}

/** It is written into every link, before `?embed` and `#`. */
function problemOf(address: string): string {
  if (address === '') return '';
  if (!/^https?:\/\/[^/]/i.test(address) || !URL.canParse(address)) return storeText.noAddress;
  const { username, password } = new URL(address);
  if (username + password !== '') return storeText.secretAddress;
  return /[?#]/.test(address) ? storeText.longAddress : '';
}

/** Whether an address leads nobody else anywhere: to this very machine, or to a file on it. */
export function isLocalUrl(address: string): boolean {
  if (!URL.canParse(address)) return true;
  const { protocol, hostname } = new URL(address);
  return !/^https?:$/.test(protocol) || /^(localhost|.*\.localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname);
}
