/** What a link can open, and which one the large code is of. */
import { asksHere, type OpensAt, ownActs, type State } from '../../store/index.ts';

const IN_LESSON: readonly OpensAt[] = ['step', 'moment'];
const AT_QUESTION: readonly OpensAt[] = ['moment', 'question', 'start', 'blank'];
const ELSEWHERE: readonly OpensAt[] = ['moment', 'start', 'blank'];
/** Whoever is asked a question of one's own answers for themselves. */
const ASKED_FIRST: readonly OpensAt[] = ['question', 'moment', 'start', 'blank'];

/** Of a lesson its step comes first: whoever opens that answers for themselves. */
export function placesIn(shown: State): readonly OpensAt[] {
  const { lesson, scenario, run } = shown;
  if (lesson !== null && !lesson.ofScenario) return IN_LESSON;
  if (!asksHere(shown)) return ELSEWHERE;
  // The link to the question would leave out what a student has done since.
  const hasActed = ownActs(scenario?.acts ?? [], run?.commands ?? []) > 0;
  return lesson === null && (scenario?.name !== '' || hasActed) ? AT_QUESTION : ASKED_FIRST;
}

/** From the dialog that asks for the large code to the one that shows it. Null: what comes first. */
let asked: OpensAt | null = null;

export function project(next: OpensAt | null): void {
  asked = next;
}

export const projected = (shown: State): OpensAt => asked ?? placesIn(shown)[0]!;
