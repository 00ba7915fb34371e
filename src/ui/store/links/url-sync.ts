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
import { createDemoRun, DEFAULT_SEED } from '../run/demo-run.ts';
import type { RunState } from '../run/state.ts';
import { type StoredRun, toStoredRun } from '../run/stored-run.ts';
import type { SliceStore } from '../slice.ts';
import { storeText } from '../text.ts';
import type { ViewState } from '../view/state.ts';
import type { WelcomeState } from '../welcome/state.ts';
import { createBrokenLinkNotice, LINK_NOTICE_TOPIC, type BrokenLink } from './broken-link.ts';
import type { LinkResolver, LinkTarget } from './link-target.ts';
import { type RunHashWriter, writePageHash } from './link-writer.ts';
import { linkText } from './text.ts';
import { fromViewParams, toViewParams } from './view-params.ts';

type State = NoticeState & ViewState & RunState & WelcomeState & LessonState;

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
  'eventCount',
  'clock',
  'branch',
  'branches',
  'historyView',
  'phoneView',
  'panelTab',
  'settingsSection',
  'selection',
  'viewAsServer',
  'selectedRule',
  'playing',
  'page',
  'lesson',
] as const satisfies readonly (keyof State)[];

/** A run and its view state at the time when the user left it, for Back and Forward. */
interface VisitedRun {
  readonly storedRun: StoredRun;
  /** The view state: the open view and tab, and the selection. */
  readonly viewState: LinkViewState;
}

const MAX_VISITED_RUNS = 20;
/** The hash of the run that a URL without a hash opens. */
const DEFAULT_HASH = writeClusterLink(DEFAULT_SEED, defaultRun(DEFAULT_SEED).options.servers).slice(1);

interface Dependencies {
  readonly store: SliceStore<State>;
  readonly environment: StoreEnvironment;
  readonly notices: Notices;
  readonly capture: RunCapture;
  readonly runs: Pick<Runs, 'load' | 'switchTo' | 'onLeaveRun'>;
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
  let writeQueue = Promise.resolve();
  /** The id of the latest request to open a link. A new request cancels the pending URL updates. */
  let lastOpenId = 0;
  /** The id of the latest request that has succeeded or failed. */
  let finishedOpenId = 0;
  let lastWriteId = 0;

  /** Queues a URL update. `isCurrent` returns false once another link has been requested. */
  function enqueue(write: (isCurrent: () => boolean) => Promise<void>): Promise<void> {
    const openIdAtEnqueue = lastOpenId;
    writeQueue = writeQueue.then(() => write(() => lastOpenId === openIdAtEnqueue)).catch(() => {});
    return writeQueue;
  }

  const brokenLinkNotice = createBrokenLinkNotice(
    { store, environment, notices },
    {
      restoreHash: (hash) => void (isHashChangePending() || setBrowserHash(hash, 'replace')),
      onDismissed: () => void (getState().playing || write()),
    },
  );
  /** Opens the default run and starts playback. */
  const openDefault = () =>
    runs.load(getState().isWelcomeOpen ? createDemoRun() : toStoredRun(defaultRun(DEFAULT_SEED)), true);
  const reportLoadFailure = () => notices.show('problem', storeText.loadFailed);

  let cancelPendingWrite = () => {};
  subscribe((state, previousState) => {
    if (LINKED_FIELDS.every((key) => state[key] === previousState[key])) return;
    cancelPendingWrite();
    if (state.phase !== 'ready') return;
    if (!state.playing) cancelPendingWrite = environment.setTimer(DEBOUNCE_MS, () => void write());
    // Closing a page must update the URL even if playback resumes immediately.
    else if (state.page !== previousState.page) void write();
  });

  function updateHash(hash: string, entry: 'replace' | 'push'): void {
    if (isHashChangePending()) return;
    brokenLinkNotice.stopKeepingUrl();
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

  function remember(storedRun: StoredRun | null, viewState: LinkViewState): void {
    if (storedRun === null || shownHash === null) return;
    visitedRuns.delete(shownHash);
    visitedRuns.set(shownHash, { storedRun, viewState });
    for (const oldestHash of [...visitedRuns.keys()].slice(0, visitedRuns.size - MAX_VISITED_RUNS))
      visitedRuns.delete(oldestHash);
  }

  const hashOf = async (state: State, branches: StoredBranches | null): Promise<string> =>
    writePageHash(state) ?? writeRunHash({ state, branches, opensAt: 'moment' });

  const fetchShownHash = async (): Promise<string> => {
    const state = getState();
    return state.run ? hashOf(state, await capture.fetchBranches()) : '';
  };

  /** Keeps an empty hash empty while the default run is unchanged or the welcome is open. */
  async function hashToWrite(state: State, branches: StoredBranches | null): Promise<string> {
    const hash = await hashOf(state, branches);
    return currentHash === '' && (hash === DEFAULT_HASH || state.isWelcomeOpen) ? currentHash : hash;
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

  runs.onLeaveRun((storedRun, onOpened) => {
    const previousState = getState();
    onOpened(() => pushHistoryEntry(previousState, storedRun));
  });

  /** Gives the new run its own history entry, and makes the previous entry lead back to the run that was left. */
  function pushHistoryEntry(previousState: State, storedRun: StoredRun | null): void {
    const stateAfterOpening = getState();
    if (stateAfterOpening.embedded) return;
    void enqueue(async (isCurrent) => {
      const oldHash =
        previousState.run && (await hashToWrite(previousState, (storedRun?.branches ?? null) as StoredBranches | null));
      const newHash = await hashOf(stateAfterOpening, null);
      if (!isCurrent()) return;
      if (oldHash !== null) updateHash(oldHash, 'replace');
      if (writePageHash(previousState) === null) remember(storedRun, toViewParams(previousState));
      // Set this even if a pending hash change blocks the push, so that the new run isn't remembered under the old
      // hash.
      shownHash = newHash;
      updateHash(newHash, 'push');
    });
  }

  async function open(isFirstLink: boolean): Promise<void> {
    const hash = environment.getHash();
    browserHash = hash;
    if (!isFirstLink && hash === currentHash) return;
    brokenLinkNotice.stopKeepingUrl();
    currentHash = hash;
    // The user went back from a broken link to the run that is still open.
    if (hash === shownHash && finishedOpenId === lastOpenId) return;
    const openId = ++lastOpenId;
    try {
      await openHash(hash, isFirstLink, () => openId === lastOpenId);
    } finally {
      if (openId === lastOpenId) finishedOpenId = openId;
    }
  }

  /** The link parser is loaded on first use, because a URL without a hash doesn't need it. */
  async function resolveHash(hash: string, isFirstLink: boolean): Promise<LinkTarget> {
    const { readLink } = await import('../../../formats/link/reader.ts');
    return resolveLink(await readLink(hash), isFirstLink, openDefault);
  }

  async function openHash(hash: string, isFirstLink: boolean, isCurrent: () => boolean): Promise<void> {
    const url = environment.getFullUrl();
    if (!isFirstLink && capture.hasAllBranches() && writePageHash(getState()) === null)
      remember(capture.getCurrent(), toViewParams(getState()));
    const visitedRun = visitedRuns.get(hash);
    const target = visitedRun ? toLinkTarget(visitedRun) : await resolveHash(hash, isFirstLink);
    if (!isCurrent()) return;
    if (target.kind === 'nothing') return void (isFirstLink && (await openDefault()));
    if (target.kind === 'problem') return reportBrokenLink(target.problem, { hash, url }, isFirstLink);
    if (target.kind === 'lessonOrPage') {
      const problem = await target.open(isFirstLink);
      if (problem === '') shownHash = hash;
      else if (isCurrent()) reportBrokenLink(problem, { hash, url }, isFirstLink);
      return;
    }
    const { storedRun, viewState } = target;
    // Close any page that belonged to the previous URL.
    const { page } = getState();
    if (page === 'lessons' || page === 'experiment' || page === 'game' || page === 'modelChecker')
      setState({ page: 'run' });
    // A link opens paused, so that the recipient sees exactly what the sender saw.
    const problem = isFirstLink
      ? await runs.load(storedRun, false)
      : await runs.switchTo(storedRun, { playing: false, addHistoryEntry: false });
    if (problem === '') shownHash = hash;
    if (!isCurrent()) return;
    if (problem !== '') return reportBrokenLink(linkText.notARun(problem), { hash, url }, isFirstLink);
    if (viewState !== null) setState(fromViewParams(viewState, getState()));
    const notice = getState().embedded ? target.warning : target.getNotice(getState());
    // Dismiss the notices about the previous link.
    notices.dismissAll(({ topic }) => topic === LINK_NOTICE_TOPIC);
    if (notice !== '') notices.show('info', notice, LINK_NOTICE_TOPIC);
  }

  function reportBrokenLink(problem: string, link: BrokenLink, isFirstLink: boolean): void {
    const message = isFirstLink ? linkText.showsDefault(problem) : linkText.keepsCurrentRun(problem);
    const defaultRunOpened = isFirstLink ? openDefault() : Promise.resolve('');
    brokenLinkNotice.show(message, link, () => defaultRunOpened.then(fetchShownHash));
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

const toLinkTarget = ({ storedRun, viewState }: VisitedRun): LinkTarget => ({
  kind: 'run',
  storedRun,
  viewState,
  getNotice: () => '',
  warning: '',
});
