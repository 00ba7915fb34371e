/** Tells a scenario with all of its endings. Each is told from the start, and what they have in common is shown once. */
import { endingsOf } from '#formats/scenario/endings.ts';
import type { ScenarioRunOptions } from '#formats/scenario/runner/run-state.ts';
import { runScenarioWithHistory } from '#formats/scenario/runner/runner.ts';
import type { ParseResult } from '#sim/util/validation.ts';
import { type ScenarioSource, storySourceOf } from './from-scenario.ts';
import { orderParties } from './sequence/network.ts';
import { panelLabel } from './panel-label.ts';
import { contentsOf } from './sequence/rows.ts';
import { filmStory, MAX_COLOR_TERMS, type StoryFilm, type StorySource } from './tell.ts';
import type { Section, SequencePart, Story } from './types.ts';

export function tellEndings(
  source: ScenarioSource,
  options: ScenarioRunOptions = {},
): ParseResult<{ readonly story: Story }> {
  const film = filmEndings(source, options);
  return film.ok ? { ok: true, story: film.story } : film;
}

export function filmEndings(source: ScenarioSource, options: ScenarioRunOptions): ParseResult<StoryFilm> {
  const { scenario } = source;
  if (scenario.fork === undefined || scenario.fork.endings.length < 2) return filmStory(source);
  const { sharedCount: stepCount } = scenario.fork;
  const shared = runScenarioWithHistory(
    { ...scenario, steps: scenario.steps.slice(0, stepCount), expect: [] },
    options,
  );
  const { end } = shared.result;
  const { notes: sharedNotes } = storySourceOf(scenario, runScenarioWithHistory(scenario, options), {
    hasStep: (index) => index < stepCount,
    hasEvent: (count) => count <= end.events,
  });
  const sources = endingsOf(scenario).map((ending): StorySource => {
    const own = storySourceOf(ending, runScenarioWithHistory(ending, options), {
      hasStep: (index) => index >= stepCount,
      hasEvent: (count) => count > end.events,
    });
    return { ...own, notes: [...sharedNotes, ...own.notes] };
  });
  // If one ending shows the clients or a no-op, the shared steps do, and so must the other endings.
  const separate = sources.map(filmStory);
  const keptEntries = separate.flatMap((told) => (told.ok ? told.keptEntries : []));
  const showsClients = separate.some((told) => told.ok && told.showsClients);
  const films: StoryFilm[] = [];
  for (const own of sources) {
    const told = filmStory({ ...own, showsClients, keptEntries });
    if (!told.ok) return told;
    films.push(told);
  }
  return { ok: true, ...joinEndings(films, sharedNotes.length) };
}

/** The first `sharedCount` sections of all stories are about the same events. */
function joinEndings(films: readonly StoryFilm[], sharedCount: number): StoryFilm {
  const stories = films.map(({ story }) => story);
  const parties = orderParties(
    stories.flatMap(({ sequence }) => sequence.parties),
    stories.flatMap(({ sequence }) => sequence.rows),
  );
  const captions = stories.flatMap(({ panels }) => panels.map(({ caption }) => caption));
  let panelCount = sharedCount;
  const endings = films.map(({ story: { sequence, panels }, clipOf }) => {
    const start = panelCount;
    panelCount += panels.length - sharedCount;
    const relabel = <Part extends Section>(part: Part, i: number): Part => ({
      ...part,
      label: panelLabel(i < sharedCount ? i : start + i - sharedCount, captions),
    });
    const sections = sequence.sections.map(relabel);
    return { start, clipOf, panels: panels.map(relabel), sequence: { ...sequence, parties, sections } };
  });
  // The earliest violation has its rings, and perhaps its verdict, in the shared sections.
  const violationAt = ({ panels }: (typeof endings)[number]): number =>
    panels.find(({ violation }) => violation)?.end ?? Number.MAX_SAFE_INTEGER;
  const base = endings.toSorted((a, b) => violationAt(a) - violationAt(b))[0]!;
  // An ending may need an earlier message as an arrow of its own. The sequence figure then forks before that message.
  const first = base.sequence.sections.findIndex(
    (_, i) =>
      i === sharedCount || endings.some(({ sequence }) => contentsOf(sequence, i) !== contentsOf(base.sequence, i)),
  );
  const after = first === 0 ? '' : `, after ${base.panels[first - 1]!.label}`;
  const parts = endings.map(({ sequence }, i): SequencePart => ({
    heading: `${i === 0 ? 'Either' : 'Or'}${after}`,
    sequence,
    first,
    end: sequence.sections.length,
  }));
  const story: Story = {
    ...stories[0]!,
    warnings: [...new Set(stories.flatMap(({ warnings }) => warnings))],
    sequence: base.sequence,
    panels: [...base.panels.slice(0, sharedCount), ...endings.flatMap(({ panels }) => panels.slice(sharedCount))],
    fork: {
      firstPanels: endings.map(({ start }) => start),
      parts: first === 0 ? parts : [{ heading: '', sequence: base.sequence, first: 0, end: first }, ...parts],
    },
    defaultKind: stories.some(({ defaultKind }) => defaultKind === 'sequence') ? 'sequence' : 'panels',
    colorTerms: [...new Set(stories.flatMap(({ colorTerms }) => colorTerms))]
      .sort((a, b) => a - b)
      .slice(0, MAX_COLOR_TERMS),
  };
  return {
    story,
    clipOf(section) {
      const ending = endings.findLast(({ start }) => start <= section);
      return ending ? ending.clipOf(sharedCount + section - ending.start) : base.clipOf(section);
    },
  };
}
