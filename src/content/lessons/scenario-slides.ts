/** Builds the slides for a scenario's notes and questions. Whatever the author has not chosen is inferred from the text. */
import type { StoryStep } from '../../formats/scenario/index.ts';
import type { ScenarioMetadata } from '../../formats/scenario/metadata.ts';
import type { Run } from '../../sim/index.ts';
import { defaultFocus, subjectOf } from './default-focus.ts';
import type { SlideContent } from './types.ts';

export type NarratedStep = Omit<StoryStep, 'index'>;

/** The longest headline that fits on one line of a slide, in characters. */
const MAX_HEADLINE_LENGTH = 64;
/** A clause before one of these words is true by itself. That doesn't hold for "but", "unless" or "if". */
const END_OF_CLAUSE = /, (?:and|so|because|which|even though|although) /;

/** Returns one slide for each step of the story. */
export function slidesOfStory(
  story: readonly NarratedStep[],
  run: Run,
  { title, shows }: Pick<ScenarioMetadata, 'title' | 'shows'>,
): readonly SlideContent[] {
  const subject = subjectOf(story.map((step) => `${step.note} ${step.question?.text ?? ''}`).join(' '), run, shows);
  return story.map(({ note, question, headline, focus }) => ({
    ...(headline === undefined ? splitNote(note, title) : { headline, caption: note }),
    focus: focus ?? defaultFocus(note, question?.text ?? '', subject),
  }));
}

/** Uses the note's first sentence as the headline, or its first clause. If both are too long, uses the title. */
function splitNote(note: string, title: string): Pick<SlideContent, 'headline' | 'caption'> {
  const [, sentence = note, rest = ''] = /^(.*?)\.(?:\s+(?=\p{Lu}|\w=)|\s*$)(.*)$/su.exec(note) ?? [];
  const fits = (text: string) => text !== '' && text.length <= MAX_HEADLINE_LENGTH && !text.includes('\n');
  if (fits(sentence)) return { headline: sentence, caption: rest };
  const [clause = ''] = sentence.split(END_OF_CLAUSE);
  return { headline: fits(clause) ? clause : title, caption: note };
}
