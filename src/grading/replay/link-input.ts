/** Turns a Raftarium link into the run or scenario to replay. The CLI commands and the homework grader use this. */
import { REAL_BUGS } from '#content/real-bugs/index.ts';
import { findLibraryScenario, SCENARIO_LIBRARY } from '#content/scenarios/index.ts';
import { readLink } from '#formats/link/index.ts';
import { eventCountOfSlide, opensLiveSlides } from '#formats/link/slide-moment.ts';
import { unknownNameMessage } from '#formats/scenario/values/suggestions.ts';
import { defaultRun } from '#sim/index.ts';
import { type InputProblems, parseReplayInput, type ReplayInput } from './input.ts';

const NOT_A_RUN_MESSAGE =
  'This link opens a lesson or another page, not a run. Use a link to a run or a scenario instead.';

/** `unknownNameText` starts the error message for a link that names none of the built-in scenarios. */
export async function readLinkInput(
  link: string,
  unknownNameText = 'There is no scenario named',
): Promise<ReplayInput | InputProblems> {
  const parsed = await readLink(link);
  switch (parsed.kind) {
    case 'run': {
      const { title, run, moment: sharedMoment, end: recordedEnd } = parsed.sharedRun;
      const events = eventCountOfSlide(parsed);
      // A replay stops at the event count, even if it has not reached the time.
      const end =
        events !== undefined ? { ...recordedEnd, events } : opensLiveSlides(parsed) ? recordedEnd : sharedMoment;
      return { kind: 'run', title, run, end, recordedEnd, sharedRun: parsed.sharedRun };
    }
    case 'scenario': {
      const entry = findLibraryScenario(parsed.name);
      if (entry === undefined) {
        const names = [...SCENARIO_LIBRARY, ...REAL_BUGS].map(({ name }) => name);
        return { problems: [unknownNameMessage(unknownNameText, parsed.name, names)] };
      }
      const input = parseReplayInput(entry.name, entry.text);
      return 'scenario' in input && parsed.position !== null ? { ...input, position: parsed.position } : input;
    }
    case 'steps':
      return parseReplayInput('link', parsed.text);
    case 'cluster':
      return { kind: 'run', title: '', run: defaultRun(parsed.seed ?? 1, parsed.servers, parsed.preset), end: null };
    case 'lesson':
    case 'page':
      return { problems: [NOT_A_RUN_MESSAGE] };
    case 'none':
      return { problems: ['The link is empty. A link to a run has text after the #, such as #figure-8.'] };
    case 'unreadable':
      return { problems: [parsed.problem] };
  }
}
