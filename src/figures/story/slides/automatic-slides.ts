/** Writes the text of the slides that have no caption. A figure has room for the whole text of `uncaptioned-panels.ts`. */
import type { StoryStep } from '#formats/scenario/types.ts';
import { type Moment, RUN_START } from '#history/record/moment.ts';
import { tellSection, type TurningSource } from './turning-slides.ts';

type Slide = Pick<StoryStep, 'index' | 'moment' | 'note' | 'headline'>;

/** Gives a headline and a note to each step of the story that has no index, and so no caption. */
export const withAutomaticText = <Step extends Slide>(
  story: readonly Step[],
  source: TurningSource,
  start: Moment = RUN_START,
): readonly Step[] =>
  story.map((step, i) => {
    if (step.index >= 0) return step;
    const { headline, note } = tellSection(source, story[i - 1]?.moment ?? start, step.moment);
    return { ...step, headline, note };
  });
