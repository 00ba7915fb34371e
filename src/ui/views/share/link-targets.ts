/** What a link can open, and which one the large code is of. */
import { hasShareableQuestion, type LinkStart, countUserCommands, type State } from '../../store/index.ts';

const IN_LESSON: readonly LinkStart[] = ['step', 'moment'];
const AT_QUESTION: readonly LinkStart[] = ['moment', 'question', 'start', 'blank'];
const ELSEWHERE: readonly LinkStart[] = ['moment', 'start', 'blank'];
/** Whoever is asked a question of one's own answers for themselves. */
const ASKED_FIRST: readonly LinkStart[] = ['question', 'moment', 'start', 'blank'];

/** Of a lesson its step comes first: whoever opens that answers for themselves. */
export function linkTargetsIn(shown: State): readonly LinkStart[] {
  const { lesson, scenario, run } = shown;
  if (lesson !== null && !lesson.fromScenario) return IN_LESSON;
  if (!hasShareableQuestion(shown)) return ELSEWHERE;
  // The link to the question would leave out what a student has done since.
  const hasActed = countUserCommands(scenario?.acts ?? [], run?.commands ?? []) > 0;
  return lesson === null && (scenario?.name !== '' || hasActed) ? AT_QUESTION : ASKED_FIRST;
}

/** From the dialog that asks for the large code to the one that shows it. Null: what comes first. */
let asked: LinkStart | null = null;

export function setProjectedTarget(next: LinkStart | null): void {
  asked = next;
}

export const projectedTarget = (shown: State): LinkStart => asked ?? linkTargetsIn(shown)[0]!;
