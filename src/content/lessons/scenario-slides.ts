/** Builds the slides for a scenario's notes and questions. Whatever the author has not chosen is inferred from the text. */
import type { StoryStep } from '../../formats/scenario/index.ts';
import type { ScenarioMetadata } from '../../formats/scenario/metadata.ts';
import type { Run } from '../../sim/index.ts';
import { defaultFocus, subjectOf } from './default-focus.ts';
import type { SlideContent } from './types.ts';

export type NarratedStep = Omit<StoryStep, 'index'>;

/** The longest headline that fits on one line of a slide, in characters. */
const MAX_HEADLINE_LENGTH = 64;
const SENTENCE_BREAK = /(?<=\.)\s+(?=\p{Lu}|\w=)/u;
const STARTS_WITH_NAME = /^[SC]\d/;
/** A sentence stays true without such a clause. That doesn't hold for "but", "unless" or "if". */
const EXPLAINING_CLAUSE = /, (?:because|which|even though|although) [^,]*$/;
/** A part of such a sentence may not be a fact. */
const CONDITION = /\b(?:if|unless|would|could|may|might|suppose)\b/i;
/** The last clause can stand by itself if it starts with a name and has no pronoun. */
const UP_TO_CONSEQUENCE = /^.*, (?:and|so) (?=[SC]\d(?!.*\b(?:it|them|that)\b))/;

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

/**
 * Takes the headline from the last sentence in which a server or a client acts, because the picture shows the state at
 * the end of the note. If no part of that sentence is short enough, the headline is the title.
 */
function splitNote(note: string, title: string): Pick<SlideContent, 'headline' | 'caption'> {
  const sentences = note.split(SENTENCE_BREAK);
  const position = Math.max(
    0,
    sentences.findLastIndex((sentence) => STARTS_WITH_NAME.test(sentence)),
  );
  const sentence = sentences[position]!.replace(/\.$/, '');
  const mainClause = sentence.replace(EXPLAINING_CLAUSE, '');
  const consequence = CONDITION.test(mainClause) ? '' : mainClause.replace(UP_TO_CONSEQUENCE, '');
  const headline = [sentence, mainClause, consequence].find(
    (text) => text !== '' && text.length <= MAX_HEADLINE_LENGTH && !text.includes('\n'),
  );
  const isFirstSentence = position === 0 && headline === sentence;
  return { headline: headline ?? title, caption: isFirstSentence ? sentences.slice(1).join(' ') : note };
}
