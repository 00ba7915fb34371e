import { splitAfterFirstSentence } from '../../../content/lessons/scenario-slides.ts';
import type { Slide } from '../../../content/lessons/slides.ts';
import type { Lesson } from '../../../content/lessons/types.ts';
import { withoutRuleIds } from '../../../formats/prose.ts';

/** The reader's headline can take several lines. */
const MAX_HEADLINE_LENGTH = 150;

/** Returns the slide's text. The story's title is the headline only if nothing else can be, because the bar has it too. */
export function readerTextOf({ title, steps }: Lesson, slide: Slide): Pick<Slide, 'headline' | 'caption'> {
  const { kind, headline, caption, question } = slide;
  if (kind === 'answer') return { headline, caption: withoutRuleIds(caption) };
  const note = withoutRuleIds(steps[slide.step]!.text);
  if (headline === title && note === '' && question) return { headline: question.text, caption: '' };
  // The text is right below the headline here, so a headline from a later sentence would put the events out of order.
  return headline === title || note.indexOf(headline) > 0
    ? splitAfterFirstSentence(note, title || `Slide ${slide.step + 1}`, MAX_HEADLINE_LENGTH)
    : { headline, caption: withoutRuleIds(caption) };
}
