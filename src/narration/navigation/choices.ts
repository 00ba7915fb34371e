/** Describes an event that can happen next: its title, its result and the verbs of its actions. */
import type { NextEventChoice } from '../../history/index.ts';
import type { ChoiceSubject } from '../../sim/index.ts';
import type { EventRow } from '../../history/describe/types.ts';
import { acknowledgesAfterWrite, countsOwnCopy } from '../persistence/persistence.ts';
import { type ChoiceMessages, CHOICE_TEXT } from './choice-text.ts';
import { plainText, type RichText } from '../core/parts.ts';
import { sentencesOf } from '../events/event-sentence.ts';
import type { MessageView } from '../state/cluster-view.ts';

export interface ChoiceText {
  /** "AppendEntries (1 entry) from S2 to S4" */
  readonly title: RichText;
  /** "Then S4 stores entry 2." */
  readonly then: RichText;
  /** In the order of the choice's acts: "Deliver", "Drop". */
  readonly verbs: readonly string[];
}

/** `message`: the message that the choice is about, where it is known. */
export function choiceText(
  choice: NextEventChoice,
  message?: MessageView,
  words: ChoiceMessages = CHOICE_TEXT,
): ChoiceText {
  return {
    title: title(choice.what, message, words),
    then: then(choice.then, words),
    verbs: choice.acts.map(({ name }) => words.verb(name)),
  };
}

/**
 * The accessible name of one action: "Deliver: Heartbeat from S2 to S4. Then ...", "Fire S1’s election timer. Then ..."
 * It starts with the visible label, which is "Fire S1" when many timers share a row (WCAG 2.5.3).
 */
export function nameOfChoice({ what }: NextEventChoice, text: ChoiceText, verb: string): string {
  return `${verb}${what.kind === 'timer' ? '' : ':'} ${plainText(text.title)}. ${plainText(text.then)}`;
}

function title(what: ChoiceSubject, message: MessageView | undefined, words: ChoiceMessages): RichText {
  switch (what.kind) {
    case 'message':
      if (message === undefined) return words.someMessage(what.message);
      return words.message(message);
    case 'write':
      return words.diskWrite(what.server);
    case 'timer':
      return words.timer[what.timer](what.server);
  }
}

/** What the act would bring about besides itself, most telling first; for a disk write what waits for it. */
function then(row: EventRow, words: ChoiceMessages): RichText {
  const { happenings, server } = row;
  const stored = happenings.find((happening) => happening.what === 'stores');
  // Whoever has a slow disk answers only when it has written (PS-3).
  if (stored !== undefined && acknowledgesAfterWrite(row)) return words.writes(server, stored.first, stored.last);
  const first = happenings.findIndex(({ what }) => what !== 'commanded' && what !== 'writesDisk');
  if (first >= 0) return words.then(sentencesOf(row)[first]!.headline);
  if (!happenings.some(({ what }) => what === 'writesDisk')) return words.nothing;
  return countsOwnCopy(row) ? words.ownCopyCounts(server) : words.speaks(server);
}
