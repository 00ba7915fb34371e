/** Keeps the URL and the state in sync: opens what the URL specifies, and updates the URL while the run is paused. */
import { isEmptyHash } from '../../../formats/link/empty-hash.ts';
import { writeClusterLink } from '../../../formats/link/readable/writer.ts';
import type { LinkViewState } from '../../../formats/link/types.ts';
import type { StoredBranches } from '../../../history/index.ts';
import { defaultRun } from '../../../sim/index.ts';
import type { StoreEnvironment } from '../environment.ts';
import type { LessonState } from '../lessons/state.ts';
import type { RunCapture } from '../lifecycle/run-capture.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { Notices } from '../notices/notices.ts';
import type { NoticeState } from '../notices/state.ts';
import type { RunState } from '../run/state.ts';
import { type StoredRun, toStoredRun } from '../run/stored-run.ts';
import type { SliceStore } from '../slice.ts';
import { storeText } from '../text.ts';
import type { ViewState } from '../view/state.ts';
import { createBrokenLinkNotice, LINK_NOTICE_PLACE, type BrokenLink } from './broken-link.ts';
import { DEFAULT_SEED, type LinkResolver, type LinkTarget } from './link-target.ts';
import { type RunHashWriter, writePageHash } from './link-writer.ts';
import { linkText } from './text.ts';
import { fromViewParams, toViewParams } from './view-params.ts';

type State = NoticeState & ViewState & RunState & LessonState;

export interface UrlSync {
  /** Call once, at startup: opens the URL's target and starts listening for hash changes. */
  start(): void;
}

/** The real time from the last change until the URL is updated. */
const DEBOUNCE_MS = 500;
/** The state fields that affect the URL. */
const LINKED_FIELDS = [
  'run',
  'scenario',
  'events',
  'clock',
  'branch',
  'branches',
  'dock',
  'phoneView',
  'panelTab',
  'selection',
  'viewAs',
  'selectedRule',
  'playing',
  'page',
  'lesson',
] as const satisfies readonly (keyof State)[];

/** A run and its view state at the time when the user left it, for Back and Forward. */
interface VisitedRun {
  readonly stored: StoredRun;
  /** The view state: the open view and tab, and the selection. */
  readonly look: LinkViewState;
}

const MAX_VISITED_RUNS = 20;
/** The hash of the run that a URL without a hash opens. */
const DEFAULT_HASH = writeClusterLink(DEFAULT_SEED, defaultRun(DEFAULT_SEED).options.servers).slice(1);

interface Dependencies {
  readonly store: SliceStore<State>;
  readonly environment: StoreEnvironment;
  readonly notices: Notices;
  readonly capture: RunCapture;
  readonly runs: Pick<Runs, 'load' | 'switchTo' | 'onLeave'>;
  readonly resolveLink: LinkResolver;
  readonly writeRunHash: RunHashWriter;
}

export function createUrlSync({
  store,
  environment,
  notices,
  capture,
  runs,
  resolveLink,
  writeRunHash,
}: Dependencies): UrlSync {
  const { getState, setState, subscribe } = store;
  const visitedRuns = new Map<string, VisitedRun>();
  /** The hash that this slice last read or wrote. */
  let currentHash = '';
  /** That hash as the browser reports it, which differs if the browser escaped it or rejected the change. */
  let browserHash = '';
  /** The hash of the current run. It differs from `currentHash` if that link couldn't be opened. */
  let shownHash: string | null = null;
  /** The queue that keeps URL updates in order. */
  let writing = Promise.resolve();
  /** The id of the latest request to open a link. A new request cancels the pending URL updates. */
  let lastOpenId = 0;
  /** The id of the latest request that has succeeded or failed. */
  let finishedOpenId = 0;
  let lastWriteId = 0;

  /** Queues a URL update. `isCurrent` returns false once another link has been requested. */
  function enqueue(write: (isCurrent: () => boolean) => Promise<void>): Promise<void> {
    const before = lastOpenId;
    writing = writing.then(() => write(() => lastOpenId === before)).catch(() => {});
    return writing;
  }

  const brokenLinkNotice = createBrokenLinkNotice(
    { store, environment, notices },
    {
      restore: (hash) => void (isHashChangePending() || setBrowserHash(hash, 'replace')),
      dismissed: () => void (getState().playing || write()),
    },
  );
  const openDefault = () => runs.load(toStoredRun(defaultRun(DEFAULT_SEED)), true);
  const reportLoadFailure = () => notices.show('problem', storeText.loadFailed);

  let cancel = () => {};
  subscribe((state, before) => {
    if (LINKED_FIELDS.every((key) => state[key] === before[key])) return;
    cancel();
    if (state.phase !== 'ready') return;
    if (!state.playing) cancel = environment.after(DEBOUNCE_MS, () => void write());
    // Closing a page must update the URL even if playback resumes immediately.
    else if (state.page !== before.page) void write();
  });

  function updateHash(hash: string, entry: 'replace' | 'push'): void {
    if (isHashChangePending()) return;
    brokenLinkNotice.end();
    shownHash = hash;
    if (hash !== currentHash) setBrowserHash(hash, entry);
  }

  function setBrowserHash(hash: string, entry: 'replace' | 'push'): void {
    currentHash = hash;
    environment.setHash(hash, entry);
    browserHash = environment.getHash();
  }

  /**
   * Whether a `hashchange` event is pending. After a paste or Back, the browser changes the URL before it fires the
   * event.
   */
  const isHashChangePending = () => environment.getHash() !== browserHash;

  function remember(stored: StoredRun | null, look: LinkViewState): void {
    if (stored === null || shownHash === null) return;
    visitedRuns.delete(shownHash);
    visitedRuns.set(shownHash, { stored, look });
    for (const oldest of [...visitedRuns.keys()].slice(0, visitedRuns.size - MAX_VISITED_RUNS))
      visitedRuns.delete(oldest);
  }

  const hashOf = async (state: State, branches: StoredBranches | null): Promise<string> =>
    writePageHash(state) ?? writeRunHash({ state, branches, opensAt: 'moment' });

  const fetchShownHash = async (): Promise<string> => {
    const state = getState();
    return state.run ? hashOf(state, await capture.fetchBranches()) : '';
  };

  /** Keeps an empty hash empty while the default run is unchanged. */
  async function hashToWrite(state: State, branches: StoredBranches | null): Promise<string> {
    const hash = await hashOf(state, branches);
    return currentHash === '' && hash === DEFAULT_HASH ? currentHash : hash;
  }

  function write(): Promise<void> {
    const writeId = ++lastWriteId;
    return enqueue(async (isCurrent) => {
      const state = getState();
      if (writeId !== lastWriteId || state.embedded || state.phase !== 'ready') return;
      // Don't write while a link is loading, because that link must stay in the address bar.
      if (finishedOpenId !== lastOpenId) return;
      const hash = await hashToWrite(state, await capture.fetchBranches());
      const keepsBrokenLink = await brokenLinkNotice.shouldKeepUrl(hash);
      if (!keepsBrokenLink && isCurrent() && writeId === lastWriteId) updateHash(hash, 'replace');
    });
  }

  runs.onLeave((stored, onOpened) => {
    const before = getState();
    onOpened(() => pushHistoryEntry(before, stored));
  });

  /** Gives the new run its own history entry, and makes the previous entry lead back to the run that was left. */
  function pushHistoryEntry(before: State, stored: StoredRun | null): void {
    const after = getState();
    if (after.embedded) return;
    void enqueue(async (isCurrent) => {
      const oldHash = before.run && (await hashToWrite(before, (stored?.branches ?? null) as StoredBranches | null));
      const newHash = await hashOf(after, null);
      if (!isCurrent()) return;
      if (oldHash !== null) updateHash(oldHash, 'replace');
      if (writePageHash(before) === null) remember(stored, toViewParams(before));
      // Set this even if a pending hash change blocks the push, so that the new run isn't remembered under the old
      // hash.
      shownHash = newHash;
      updateHash(newHash, 'push');
    });
  }

  async function open(first: boolean): Promise<void> {
    const hash = environment.getHash();
    browserHash = hash;
    if (!first && hash === currentHash) return;
    brokenLinkNotice.end();
    currentHash = hash;
    // The user went back from a broken link to the run that is still open.
    if (hash === shownHash && finishedOpenId === lastOpenId) return;
    const openId = ++lastOpenId;
    try {
      await openHash(hash, first, () => openId === lastOpenId);
    } finally {
      if (openId === lastOpenId) finishedOpenId = openId;
    }
  }

  /** The link parser is loaded on first use, because a URL without a hash doesn't need it. */
  async function resolveHash(hash: string, first: boolean): Promise<LinkTarget> {
    const { readLink } = await import('../../../formats/link/reader.ts');
    return resolveLink(await readLink(hash), first, openDefault);
  }

  async function openHash(hash: string, first: boolean, isCurrent: () => boolean): Promise<void> {
    const url = environment.getFullUrl();
    if (!first && capture.hasAllBranches() && writePageHash(getState()) === null)
      remember(capture.getCurrent(), toViewParams(getState()));
    const visited = visitedRuns.get(hash);
    const target = visited ? toLinkTarget(visited) : await resolveHash(hash, first);
    if (!isCurrent()) return;
    if (target.kind === 'nothing') return void (first && (await openDefault()));
    if (target.kind === 'problem') return reportBrokenLink(target.problem, { hash, url }, first);
    if (target.kind === 'lesson') {
      const problem = await target.open(first);
      if (problem === '') shownHash = hash;
      else if (isCurrent()) reportBrokenLink(problem, { hash, url }, first);
      return;
    }
    const { stored, look } = target;
    // Close any page that belonged to the previous URL.
    const { page } = getState();
    if (page === 'lessons' || page === 'experiment' || page === 'game' || page === 'modelChecker')
      setState({ page: 'run' });
    // A link opens paused, so that the recipient sees exactly what the sender saw.
    const problem = first
      ? await runs.load(stored, false)
      : await runs.switchTo(stored, { playing: false, addHistoryEntry: false });
    if (problem === '') shownHash = hash;
    if (!isCurrent()) return;
    if (problem !== '') return reportBrokenLink(linkText.notARun(problem), { hash, url }, first);
    if (look !== null) setState(fromViewParams(look, getState()));
    const notice = getState().embedded ? target.warning : target.getNotice(getState());
    // Dismiss the notices about the previous link.
    notices.dismissAll(({ place }) => place === LINK_NOTICE_PLACE);
    if (notice !== '') notices.show('info', notice, LINK_NOTICE_PLACE);
  }

  function reportBrokenLink(problem: string, link: BrokenLink, first: boolean): void {
    const message = first ? linkText.showsDefault(problem) : linkText.changesNothing(problem);
    const opened = first ? openDefault() : Promise.resolve('');
    brokenLinkNotice.show(message, link, () => opened.then(fetchShownHash));
  }

  return {
    start() {
      currentHash = browserHash = environment.getHash();
      if (isEmptyHash(currentHash)) shownHash = currentHash;
      // If the hash changes before the first run has opened, the new link counts as the first.
      environment.onHashChange(() => void open(getState().phase === 'loading').catch(reportLoadFailure));
      if (isEmptyHash(currentHash)) return void openDefault();
      void open(true).catch(() => {
        reportLoadFailure();
        return openDefault();
      });
    },
  };
}

const toLinkTarget = ({ stored, look }: VisitedRun): LinkTarget => ({
  kind: 'run',
  stored,
  look,
  getNotice: () => '',
  warning: '',
});
