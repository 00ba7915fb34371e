/** Prints a scenario of Step by step as text. */
import type { CommandArgs } from '#sim/commands/params.ts';
import { endingsOf } from '../../endings.ts';
import { writeFocus } from '../../file/focus.ts';
import type { Scenario, ScenarioQuestion, ScenarioStep } from '../../types.ts';
import { type Cast, castAfter, firstCast } from '../cast.ts';
import type { LineStep } from '../links.ts';
import { printExpectation } from '../lines/check-lines.ts';
import { printCluster } from '../lines/cluster-lines.ts';
import { isStepCaptionAmbiguous } from '../lines/captions.ts';
import { showLines } from '../lines/show-lines.ts';
import type { Field } from '../source/source-lines.ts';
import { printStep } from '../lines/step-printer.ts';
import { tokenize } from '../source/tokens.ts';

/** A step, and what is told and checked before the next one. The first passage of a story has no step. */
export interface PrintedPassage {
  /** The step's line without its caption, or ''. */
  readonly code: string;
  /** The caption, if it can follow `code` on its line, and otherwise ''. */
  readonly caption: string;
  /** The other captions, the questions, the fields of the slides, `show:` and `begin`. */
  readonly told: readonly string[];
  readonly checks: readonly string[];
  /** The cast before the step. */
  readonly cast: Cast;
}

const continued = (text: string): string =>
  text
    .trim()
    .replaceAll(/[ \t]*\n/g, '\n  | ')
    .replaceAll(/ +$/gm, '');
const fieldLines = (field: Field, text: string | undefined, indent = ''): readonly string[] =>
  text?.trim() ? [`${indent}${field}: ${continued(text)}`] : [];

/** The lines before the first step, by the field that they start with. */
export function printHeader(scenario: Scenario): Readonly<Partial<Record<Field | 'start', readonly string[]>>> {
  const { title, goal, misconception, correction, instructorNotes, tasks, sections, minutes, shows } = scenario;
  return {
    title: fieldLines('title', title),
    goal: fieldLines('goal', goal),
    misconception: fieldLines('misconception', misconception),
    correction: fieldLines('correction', correction),
    teacher: fieldLines('teacher', instructorNotes),
    task: tasks.flatMap((task) => fieldLines('task', task)),
    section: sections.flatMap((section) => fieldLines('section', section)),
    minutes: minutes > 0 ? [`minutes: ${minutes}`] : [],
    shows: shows === 'logs' ? ['shows: logs'] : [],
    panels: scenario.panelSetting ? [`panels: ${scenario.panelSetting}`] : [],
    figure: fieldLines('figure', scenario.figure),
    show: showLines(scenario.show),
    ...printCluster(scenario.initialRun, scenario.serverNames),
  };
}

const questionLines = ({ text, answers, until }: ScenarioQuestion): readonly string[] => [
  ...fieldLines('question', text),
  ...answers.flatMap(({ text: answer, right, because }) => [
    ...fieldLines(right ? 'right' : 'wrong', answer, '  '),
    ...fieldLines('because', because, '  '),
  ]),
  ...fieldLines('until', until, '  '),
];

function toldLines(step: ScenarioStep): readonly string[] {
  const { note, question, headline, focus, shorten, isPanel, label, show, endsSetup } = step;
  const hasOnlyViews = focus !== undefined && Object.keys(focus).length === 1;
  return [
    ...fieldLines('panel', note),
    ...(isPanel === undefined ? [] : [isPanel ? 'panel' : 'no panel']),
    ...(question ? questionLines(question) : []),
    ...fieldLines('headline', headline),
    ...fieldLines('focus', focus && (hasOnlyViews ? focus.views.join(' ') : JSON.stringify(writeFocus(focus)))),
    ...fieldLines('shorten', shorten),
    ...fieldLines('label', label),
    ...showLines(show),
    ...(endsSetup ? ['begin'] : []),
  ];
}

export function printPassages({ steps, initialRun, serverNames }: Scenario): {
  readonly passages: readonly PrintedPassage[];
  readonly cast: Cast;
} {
  let cast = firstCast(initialRun.options.servers, serverNames);
  const passages = [{ code: '', caption: '', told: [] as string[], checks: [] as string[], cast }];
  for (const step of steps) {
    const before = cast;
    if (step.action !== null) {
      const lineStep: LineStep = { name: step.action.verb, args: step.action.args as CommandArgs };
      passages.push({ code: printStep(lineStep, cast, serverNames), caption: '', told: [], checks: [], cast });
      cast = castAfter(cast, lineStep, serverNames);
    }
    const passage = passages.at(-1)!;
    const fitsOnLine =
      step.action !== null && !isStepCaptionAmbiguous(tokenize(passage.code), step.note.trim(), before);
    if (fitsOnLine) passage.caption = continued(step.note);
    passage.told.push(...toldLines(fitsOnLine ? { ...step, note: '' } : step));
    passage.checks.push(
      ...step.expect.flatMap((expectation) => printExpectation(expectation, cast)).map((check) => `check ${check}`),
    );
  }
  return { passages, cast };
}

/** The passage's lines without its checks. `code` replaces the printed step. */
export const linesOfPassage = ({ code: printed, caption, told }: PrintedPassage, code = printed): readonly string[] => [
  ...(code === '' ? [] : [caption === '' ? code : `${code}: ${caption}`]),
  ...told,
];

export function printStory(scenario: Scenario): string {
  const printed = endingsOf(scenario).map(printPassages);
  const shared = printPassages({ ...scenario, steps: scenario.steps.slice(0, scenario.fork?.sharedCount) }).passages;
  const linesOf = (passages: readonly PrintedPassage[]): readonly string[] =>
    passages.flatMap((passage) => [...linesOfPassage(passage), ...passage.checks]);
  // What an ending tells before its first step is added to the last shared passage.
  const endings = (scenario.fork ? printed : []).map(({ passages }) => {
    const last = shared.at(-1)!;
    const own = passages[shared.length - 1]!;
    return [
      'ending',
      ...own.told.slice(last.told.length),
      ...own.checks.slice(last.checks.length),
      ...linesOf(passages.slice(shared.length)),
    ];
  });
  const finalChecks = scenario.expect.flatMap((expectation) => printExpectation(expectation, printed.at(-1)!.cast));
  const blocks = [
    Object.values(printHeader(scenario)).flat(),
    linesOf(shared),
    ...endings,
    finalChecks.map((check) => `final check ${check}`),
  ];
  return `${blocks
    .filter(({ length }) => length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`;
}
