/** Adds the handout to the page for printing, and removes it afterward. It is never visible on screen. */
import { parse } from 'jsonc-parser';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { toPlainText } from '../../../formats/scenario/values/plain-text.ts';
import { actionName, formatClock } from '../../../narration/index.ts';
import type { Micros, Run } from '../../../sim/state/types.ts';
import { actions, isLocalUrl, type OpenLesson, type OpenScenario, type State, useStore } from '../../store/index.ts';
import { drawPicture } from '../../components/image-export/composition.ts';
import { firstQuestionMoment, isAtMoment, fetchLogsAt } from './question-moment.ts';
import type { HandoutLink } from './HandoutFooter.tsx';
import { type HandoutSubject, Handout } from './Handout.tsx';
import type { PrintedLogsState } from './PrintedLogs.tsx';
import { type HandoutStep, handoutStepsOfLesson, handoutStepsOfScenario } from './sheets.ts';
import { handoutText } from './text.ts';

/** Gathers the handout's data, and then opens the browser's print dialog. */
export async function printHandout(): Promise<void> {
  const { scenario, lesson } = useStore.getState();
  const [subject, link] = await Promise.all([
    lesson ? subjectOfLesson(lesson) : scenario ? subjectOfScenario(scenario) : subjectFromScenarioText(''),
    linkToStart().catch(() => NO_LINK),
  ]);
  const questionMoment = firstQuestionMoment(useStore.getState());
  renderHandout(subject, link, questionMoment && (await fetchLogsAt(questionMoment)));
  window.print();
}

/**
 * Also prints the handout when the user prints from the browser's menu. Returns a function that removes the listener.
 * The `beforeprint` handler can't wait for the worker. It therefore takes the link from the current URL, and includes a
 * question's logs only if the run is paused at that question.
 */
export function prepareBrowserPrint(): () => void {
  const onBeforePrint = () => {
    if (removeHandout) return;
    const state = useStore.getState();
    const { scenario, lesson, run } = state;
    if (!run) return;
    const questionMoment = firstQuestionMoment(state);
    const subject = lesson ? subjectOfLesson(lesson) : subjectFromScenarioText(scenario?.text ?? '');
    renderHandout(subject, linkFromState(state), questionMoment && isAtMoment(state, questionMoment) ? state : null);
  };
  window.addEventListener('beforeprint', onBeforePrint);
  return () => window.removeEventListener('beforeprint', onBeforePrint);
}

const NO_LINK: HandoutLink = { link: '', linkTarget: 'start' };

async function linkToStart(): Promise<HandoutLink> {
  const { scenario, lesson } = useStore.getState();
  if (lesson && !lesson.fromScenario) return linkToLesson(lesson);
  const linkTarget = scenario ? 'start' : 'moment';
  const link = await actions.fetchLink(linkTarget);
  // A local link points to this machine or to a file, so other people can't open it.
  return link && !link.local ? { link: link.link, linkTarget } : NO_LINK;
}

/**
 * Returns a link without asking the worker. A custom scenario with questions gets no link, because the current point in
 * the run may reveal an answer.
 */
function linkFromState({ scenario, lesson }: State): HandoutLink {
  if (lesson) return lesson.fromScenario ? NO_LINK : linkToLesson(lesson);
  if (scenario?.name) return shareableLink(`#${scenario.name}`, 'start');
  return scenario?.story.some(({ question }) => question) ? NO_LINK : shareableLink(location.hash, 'moment');
}

const linkToLesson = ({ lesson }: OpenLesson): HandoutLink =>
  shareableLink(`#lesson/${lesson.id}/${lesson.steps[0]!.id}`, 'lesson');

function shareableLink(hash: string, linkTarget: HandoutLink['linkTarget']): HandoutLink {
  const link = actions.getShareBaseUrl() + hash;
  return isLocalUrl(link) ? NO_LINK : { link, linkTarget };
}

let removeHandout: (() => void) | null = null;

/** Renders the handout into the page until printing ends. `questionLogs` holds the logs at the first question. */
function renderHandout(subject: HandoutSubject, link: HandoutLink, questionLogs: PrintedLogsState | null): void {
  removeHandout?.();
  const state = useStore.getState();
  const { scenario, lesson, size, clock, headline } = state;
  const steps = stepsIn(state);
  const hasQuestions = steps.some(({ question }) => question !== null);
  const container = document.createElement('div');
  container.dataset['handout'] = '';
  document.body.append(container);
  const root = createRoot(container);
  flushSync(() =>
    root.render(
      <Handout
        {...link}
        subject={subject}
        title={(lesson?.lesson ?? scenario)?.title || handoutText.cluster(size)}
        steps={steps}
        headline={handoutText.picture(formatClock(clock), headline.text)}
        cluster={state}
        diagram={hasQuestions ? null : drawPicture('spaceTime', { patterns: true, caption: null })}
        logs={hasQuestions ? questionLogs : state}
      />,
    ),
  );
  removeHandout = () => {
    removeHandout = null;
    window.removeEventListener('afterprint', onAfterPrint);
    root.unmount();
    container.remove();
  };
  const onAfterPrint = () => removeHandout?.();
  window.addEventListener('afterprint', onAfterPrint);
}

function stepsIn({ lesson, scenario, run, clock }: State): readonly HandoutStep[] {
  if (lesson) return handoutStepsOfLesson(lesson.lesson);
  return handoutStepsOfScenario(scenario?.story ?? (run ? handoutStepsOfRun(run, clock) : []));
}

const subjectOfLesson = ({ lesson }: OpenLesson): HandoutSubject => ({ ...lesson, correction: '' });

/** Returns a scenario's metadata from the library if the scenario is listed there, and otherwise from its text. */
async function subjectOfScenario({ name, text }: OpenScenario): Promise<HandoutSubject> {
  if (name === '') return subjectFromScenarioText(text);
  const library = await actions.fetchLibrary().catch(() => null);
  return library?.cards.find((card) => card.name === name) ?? subjectFromScenarioText(text);
}

/** Reads the metadata from a scenario's text synchronously. Missing or invalid fields get empty values. */
export function subjectFromScenarioText(text: string): HandoutSubject {
  const file = text === '' ? null : (parse(toPlainText(text)) as unknown);
  const fields = typeof file === 'object' && file !== null ? (file as Readonly<Record<string, unknown>>) : {};
  const stringField = (name: string) => (typeof fields[name] === 'string' ? fields[name] : '');
  const { minutes, sections } = fields;
  return {
    goal: stringField('goal'),
    misconception: stringField('misconception'),
    correction: stringField('correction'),
    teacher: stringField('teacher'),
    minutes: typeof minutes === 'number' ? minutes : 0,
    sections: Array.isArray(sections) ? sections.filter((section) => typeof section === 'string') : [],
  };
}

/** Turns the commands up to `until` into steps, for a run that has no scenario. */
export function handoutStepsOfRun(run: Run, until: Micros): OpenScenario['story'] {
  return run.commands
    .filter(({ at }) => at <= until)
    .map((command, index) => ({
      index,
      moment: { events: command.after, now: command.at },
      note: `${actionName(command)}.`,
      question: null,
    }));
}
