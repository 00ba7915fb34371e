/** The ways into and out of the reader, apart from links. */
import type { RunSerializer } from '../lifecycle/run-serializer.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { RunHashWriter } from '../links/link-writer.ts';
import type { Notices } from '../notices/notices.ts';
import type { PageActions } from '../playback/pages.ts';
import type { RunState } from '../run/state.ts';
import type { StoredRun } from '../run/stored-run.ts';
import type { Scenarios } from '../scenarios/scenarios.ts';
import { scenarioText } from '../scenarios/text.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';
import type { LessonState } from './state.ts';
import type { StoryRequest } from './story-reader.ts';

interface Dependencies {
  readonly store: SliceStore<ViewState & RunState & LessonState>;
  readonly notices: Notices;
  readonly pages: Pick<PageActions, 'setPage'>;
  readonly runs: Pick<Runs, 'load'>;
  readonly runSerializer: Pick<RunSerializer, 'getCurrent' | 'fetchBranches'>;
  readonly scenarios: Pick<Scenarios, 'loadRun'>;
  readonly writeRunHash: RunHashWriter;
  readonly openInReader: (request: StoryRequest) => Promise<string>;
}

export function createReaderActions({
  store,
  notices,
  pages,
  runs,
  runSerializer,
  scenarios,
  writeRunHash,
  openInReader,
}: Dependencies) {
  async function read(run: StoredRun, hash: string): Promise<void> {
    const source = { ...run, scenario: run.scenario! };
    const problem = await openInReader({ source, hash, openMode: 'pushHistoryEntry' });
    if (problem !== '') notices.show('problem', problem);
  }
  return {
    /** Opens a library scenario in the reader. */
    async openScenario(name: string): Promise<void> {
      const run = await scenarios.loadRun(name);
      if (run === null) notices.show('problem', scenarioText.notFound(name));
      else await read(run, name);
    },
    /** Opens the Playground's story in the reader. */
    async readOpenStory(): Promise<void> {
      const branches = await runSerializer.fetchBranches();
      const hash = await writeRunHash({ state: store.getState(), branches, opensAt: 'start' });
      await read(runSerializer.getCurrent()!, hash);
    },
    /** The Playground then has the story's complete run. */
    async closeReader(page = store.getState().lesson?.reader?.exitPage): Promise<void> {
      const reader = store.getState().lesson?.reader;
      if (!reader || !page) return;
      pages.setPage(page);
      await runs.load(reader.source, false);
    },
  };
}
