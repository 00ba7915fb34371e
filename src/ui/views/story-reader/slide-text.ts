import { splitAfterFirstSentence, splitNote } from '#content/lessons/scenario-slides.ts';
import { fullTextOf, type Slide } from '#content/lessons/slides.ts';
import type { Lesson } from '#content/lessons/types.ts';
import { withoutRuleIds } from '#formats/prose.ts';

/** The reader's headline can take several lines. */
const MAX_HEADLINE_LENGTH = 150;

/** Returns the slide's text. The story's title is the headline only if nothing else can be, because the bar has it too. */
export function readerTextOf(lesson: Lesson, slide: Slide): Pick<Slide, 'headline' | 'caption'> {
  const { kind, headline, caption, question } = slide;
  const { title, steps, isUsersOwn } = lesson;
  const { speakerNotes = '', introduction = '' } = steps[slide.step]!;
  // An answer's slide stands for the note of its moment, which a presenter tells aloud.
  if (kind === 'answer') {
    const notes = withoutRuleIds(speakerNotes);
    if (notes.startsWith(`${headline}.`)) return { headline, caption: notes.slice(headline.length + 1).trim() };
    const split = splitNote(notes, title, /* mayShorten */ true);
    return { headline, caption: split.headline === headline && !isUsersOwn ? split.caption : notes };
  }
  const note = withoutRuleIds(`${fullTextOf(lesson, slide)} ${slide.part === undefined ? introduction : ''}`.trim());
  if (headline === title && !slide.hasOwnHeadline)
    return note === '' && question
      ? { headline: question.text, caption: '' }
      : splitAfterFirstSentence(note, title || `Slide ${slide.step + 1}`, MAX_HEADLINE_LENGTH);
  // Only a built-in note is worded so that its earlier sentences can follow a headline that comes from a later one.
  const keepsWholeNote = isUsersOwn && question === null && note.indexOf(headline) > 0;
  return { headline, caption: keepsWholeNote ? note : withoutRuleIds(caption) };
}
