/** Finds the scenario that a link's run started as. */
import { FIRST_BRANCH } from '#history/branches/types.ts';
import { isScenarioUnchanged, type RunScenario } from '../scenario/story-on-branch.ts';
import type { SharedRun } from './types.ts';

export async function scenarioOfLink(
  { run, branches, title, story = [], otherCaptions, panels, serverNames, figure, figureContent }: SharedRun,
  loadFromLibrary: (name: string) => Promise<RunScenario | null | undefined>,
): Promise<RunScenario | null> {
  // A string is the name of a library scenario.
  if (typeof story === 'string') {
    const libraryScenario = await loadFromLibrary(story);
    if (libraryScenario) {
      // Only a sender who has changed the run can give it a title.
      const hasOwnTitle = title !== '' && !isScenarioUnchanged({ scenario: libraryScenario, run });
      return hasOwnTitle ? { ...libraryScenario, title } : libraryScenario;
    }
  } else if (story.length > 0 || otherCaptions || panels || serverNames || figure || figureContent) {
    const steps = story.map((step, index) => ({ ...step, index }));
    // The story in a link belongs to the branch that the link shows.
    const branch = branches?.shownId ?? FIRST_BRANCH;
    // A linked scenario has no library name and no source text.
    return {
      name: '',
      title,
      story: steps,
      commands: run.commands,
      text: '',
      branch,
      ...(otherCaptions && { otherCaptions }),
      ...(panels && { panels }),
      ...(serverNames && { serverNames }),
      ...(figure && { figure }),
      ...(figureContent && { figureContent }),
    };
  }
  return title === '' ? null : { name: '', title, story: [], commands: [], text: '' };
}
