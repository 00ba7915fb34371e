/**
 * The address and what is shown keep to each other: what the address asks for is opened, and while the run is paused the
 * address tells where it stands.
 */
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
  /** Once, at load: opens what the address asks for, and listens to it from then on. */
  start(): void;
}

/** Wall milliseconds after which the address follows what was done. */
const SETTLED = 500;
/** What an address tells. */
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

/** A run that was left, as it was, and what was looked at. */
interface VisitedRun {
  readonly stored: StoredRun;
  readonly look: LinkViewState;
}

/** So many of them. */
const MOST_LEFT = 20;
/** What a page without an address shows. */
const BARE = writeClusterLink(DEFAULT_SEED, defaultRun(DEFAULT_SEED).options.servers).slice(1);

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
  const left = new Map<string, VisitedRun>();
  /** What stands in the address bar, as far as the page has read or written it. */
  let here = '';
  /** The same as the browser spells it; another one where it refuses to be written. */
  let spelled = '';
  /** The address that led to what is shown: another one than `here` where that was refused. */
  let shown: string | null = null;
  /** One address is written after the other. */
  let writing = Promise.resolve();
  /** Addresses that were asked for: by then what was to be written is of no use any more. */
  let asked = 0;
  /** The last of them that was opened or refused. */
  let answered = 0;
  let writes = 0;

  /** `isWanted`: nothing has made it void meanwhile. */
  function inTurn(write: (isWanted: () => boolean) => Promise<void>): Promise<void> {
    const before = asked;
    writing = writing.then(() => write(() => asked === before)).catch(() => {});
    return writing;
  }

  const brokenLinkNotice = createBrokenLinkNotice(
    { store, environment, notices },
    {
      restore: (hash) => void (isAnotherComing() || say(hash, 'replace')),
      dismissed: () => void (getState().playing || write()),
    },
  );
  const openDefault = () => runs.load(toStoredRun(defaultRun(DEFAULT_SEED)), true);
  const complain = () => notices.show('problem', storeText.partMissing);

  let cancel = () => {};
  subscribe((state, before) => {
    if (LINKED_FIELDS.every((key) => state[key] === before[key])) return;
    cancel();
    if (state.phase !== 'ready') return;
    if (!state.playing) cancel = environment.after(SETTLED, () => void write());
    // The address of a page goes with it, also where the run goes on at once.
    else if (state.page !== before.page) void write();
  });

  function put(hash: string, entry: 'replace' | 'push'): void {
    if (isAnotherComing()) return;
    brokenLinkNotice.end();
    shown = hash;
    if (hash !== here) say(hash, entry);
  }

  function say(hash: string, entry: 'replace' | 'push'): void {
    here = hash;
    environment.setHash(hash, entry);
    spelled = environment.getHash();
  }

  /** A link that was pasted, or Back: the browser changes the address first, and tells of it a little later. */
  const isAnotherComing = () => environment.getHash() !== spelled;

  function remember(stored: StoredRun | null, look: LinkViewState): void {
    if (stored === null || shown === null) return;
    left.delete(shown);
    left.set(shown, { stored, look });
    for (const oldest of [...left.keys()].slice(0, left.size - MOST_LEFT)) left.delete(oldest);
  }

  const addressOf = async (state: State, branches: StoredBranches | null): Promise<string> =>
    writePageHash(state) ?? writeRunHash({ state, branches, opensAt: 'moment' });

  const hashOfShown = async (): Promise<string> => {
    const state = getState();
    return state.run ? addressOf(state, await capture.fetchBranches()) : '';
  };

  /** A page that was opened without an address keeps none while nothing was done. */
  async function hashNow(state: State, branches: StoredBranches | null): Promise<string> {
    const hash = await addressOf(state, branches);
    return here === '' && hash === BARE ? here : hash;
  }

  function write(): Promise<void> {
    const mine = ++writes;
    return inTurn(async (isWanted) => {
      const state = getState();
      if (mine !== writes || state.embedded || state.phase !== 'ready') return;
      // While an address is read, what is shown is about to be left, or the address has to be kept.
      if (answered !== asked) return;
      const hash = await hashNow(state, await capture.fetchBranches());
      const keeps = await brokenLinkNotice.shouldKeepUrl(hash);
      if (!keeps && isWanted() && mine === writes) put(hash, 'replace');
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
    void inTurn(async (isWanted) => {
      const was = before.run && (await hashNow(before, (stored?.branches ?? null) as StoredBranches | null));
      const is = await addressOf(after, null);
      if (!isWanted()) return;
      if (was !== null) put(was, 'replace');
      if (writePageHash(before) === null) remember(stored, toViewParams(before));
      // Even where another one comes, what was left keeps its address for itself.
      shown = is;
      put(is, 'push');
    });
  }

  async function open(first: boolean): Promise<void> {
    const hash = environment.getHash();
    spelled = hash;
    if (!first && hash === here) return;
    brokenLinkNotice.end();
    here = hash;
    // Back from an address that opened nothing.
    if (hash === shown && answered === asked) return;
    const turn = ++asked;
    try {
      await openThat(hash, first, () => turn === asked);
    } finally {
      if (turn === asked) answered = turn;
    }
  }

  /** The page itself needs no reader of links: it comes with the first of them. */
  async function readThat(hash: string, first: boolean): Promise<LinkTarget> {
    const { readLink } = await import('../../../formats/link/reader.ts');
    return resolveLink(await readLink(hash), first, openDefault);
  }

  async function openThat(hash: string, first: boolean, isWanted: () => boolean): Promise<void> {
    const address = environment.getFullUrl();
    if (!first && capture.hasAllBranches() && writePageHash(getState()) === null)
      remember(capture.getCurrent(), toViewParams(getState()));
    const again = left.get(hash);
    const read = again ? asItWas(again) : await readThat(hash, first);
    if (!isWanted()) return;
    if (read.kind === 'nothing') return void (first && (await openDefault()));
    if (read.kind === 'problem') return refuse(read.problem, { hash, address }, first);
    if (read.kind === 'lesson') {
      const problem = await read.open(first);
      if (problem === '') shown = hash;
      else if (isWanted()) refuse(problem, { hash, address }, first);
      return;
    }
    const { stored, look } = read;
    // What lies over the run belongs to the address that was left.
    const { page } = getState();
    if (page === 'lessons' || page === 'experiment' || page === 'game' || page === 'modelChecker')
      setState({ page: 'run' });
    // Whoever is sent an address sees what its sender saw, and plays it when ready.
    const problem = first
      ? await runs.load(stored, false)
      : await runs.switchTo(stored, { playing: false, addHistoryEntry: false });
    if (problem === '') shown = hash;
    if (!isWanted()) return;
    if (problem !== '') return refuse(linkText.notARun(problem), { hash, address }, first);
    if (look !== null) setState(fromViewParams(look, getState()));
    const says = getState().embedded ? read.warns : read.says(getState());
    // What was said of the address before is past.
    notices.dismissAll(({ place }) => place === LINK_NOTICE_PLACE);
    if (says !== '') notices.show('info', says, LINK_NOTICE_PLACE);
  }

  function refuse(problem: string, refused: BrokenLink, first: boolean): void {
    const told = first ? linkText.showsDefault(problem) : linkText.changesNothing(problem);
    const opened = first ? openDefault() : Promise.resolve('');
    brokenLinkNotice.show(told, refused, () => opened.then(hashOfShown));
  }

  return {
    start() {
      here = spelled = environment.getHash();
      if (isEmptyHash(here)) shown = here;
      // The next one may come before the first has shown anything.
      environment.onHashChange(() => void open(getState().phase === 'loading').catch(complain));
      if (isEmptyHash(here)) return void openDefault();
      void open(true).catch(() => {
        complain();
        return openDefault();
      });
    },
  };
}

const asItWas = ({ stored, look }: VisitedRun): LinkTarget => ({
  kind: 'run',
  stored,
  look,
  says: () => '',
  warns: '',
});
