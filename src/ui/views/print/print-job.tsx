/** The handout's way into the page and out again: it is there for the printer alone. */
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

/** Everything that can be known is gathered first; then the browser's own dialog comes. */
export async function printHandout(): Promise<void> {
  const { scenario, lesson } = useStore.getState();
  const [about, link] = await Promise.all([
    lesson ? aboutLesson(lesson) : scenario ? aboutScenario(scenario) : subjectFromScenarioText(''),
    linkToStart().catch(() => NO_LINK),
  ]);
  const asked = firstQuestionMoment(useStore.getState());
  handOut(about, link, asked && (await fetchLogsAt(asked)));
  window.print();
}

/**
 * Whoever prints by the browser's own menu gets the handout too. There is no time to ask anybody then: the address
 * follows what is shown while time stands still, and the logs that a question is about are there while it is asked.
 */
export function prepareBrowserPrint(): () => void {
  const hand = () => {
    if (handed) return;
    const state = useStore.getState();
    const { scenario, lesson, run } = state;
    if (!run) return;
    const asked = firstQuestionMoment(state);
    const about = lesson ? aboutLesson(lesson) : subjectFromScenarioText(scenario?.text ?? '');
    handOut(about, linkAtOnce(state), asked && isAtMoment(state, asked) ? state : null);
  };
  window.addEventListener('beforeprint', hand);
  return () => window.removeEventListener('beforeprint', hand);
}

const NO_LINK: HandoutLink = { link: '', opens: 'start' };

async function linkToStart(): Promise<HandoutLink> {
  const { scenario, lesson } = useStore.getState();
  if (lesson && !lesson.fromScenario) return linkToLesson(lesson);
  const opens = scenario ? 'start' : 'moment';
  const link = await actions.fetchLink(opens);
  return link && !link.local ? { link: link.link, opens } : NO_LINK;
}

/** No moment of a scenario that asks: what is shown now may be the answer. */
function linkAtOnce({ scenario, lesson }: State): HandoutLink {
  if (lesson) return lesson.fromScenario ? NO_LINK : linkToLesson(lesson);
  if (scenario?.name) return forOthers(`#${scenario.name}`, 'start');
  return scenario?.story.some(({ question }) => question) ? NO_LINK : forOthers(location.hash, 'moment');
}

const linkToLesson = ({ lesson }: OpenLesson): HandoutLink =>
  forOthers(`#lesson/${lesson.id}/${lesson.steps[0]!.id}`, 'lesson');

function forOthers(hash: string, opens: HandoutLink['opens']): HandoutLink {
  const link = actions.getShareBaseUrl() + hash;
  return isLocalUrl(link) ? NO_LINK : { link, opens };
}

let handed: (() => void) | null = null;

/** `asked`: the logs that the first question is about. */
function handOut(about: HandoutSubject, link: HandoutLink, asked: PrintedLogsState | null): void {
  handed?.();
  const state = useStore.getState();
  const { scenario, lesson, size, clock, headline } = state;
  const steps = stepsIn(state);
  const asks = steps.some(({ question }) => question !== null);
  const place = document.createElement('div');
  place.dataset['handout'] = '';
  document.body.append(place);
  const root = createRoot(place);
  flushSync(() =>
    root.render(
      <Handout
        {...link}
        about={about}
        title={(lesson?.lesson ?? scenario)?.title || handoutText.cluster(size)}
        steps={steps}
        headline={handoutText.picture(formatClock(clock), headline.text)}
        cluster={state}
        diagram={asks ? null : drawPicture('spaceTime', { patterns: true, caption: null })}
        logs={asks ? asked : state}
      />,
    ),
  );
  handed = () => {
    handed = null;
    window.removeEventListener('afterprint', takeAway);
    root.unmount();
    place.remove();
  };
  const takeAway = () => handed?.();
  window.addEventListener('afterprint', takeAway);
}

function stepsIn({ lesson, scenario, run, clock }: State): readonly HandoutStep[] {
  if (lesson) return handoutStepsOfLesson(lesson.lesson);
  return handoutStepsOfScenario(scenario?.story ?? (run ? handoutStepsOfRun(run, clock) : []));
}

const aboutLesson = ({ lesson }: OpenLesson): HandoutSubject => ({ ...lesson, correction: '' });

/** From the library where it is one of those. */
async function aboutScenario({ name, text }: OpenScenario): Promise<HandoutSubject> {
  if (name === '') return subjectFromScenarioText(text);
  const library = await actions.fetchLibrary().catch(() => null);
  return library?.cards.find((card) => card.name === name) ?? subjectFromScenarioText(text);
}

/** What a scenario's own text tells of it, at once; nothing where it has none. */
export function subjectFromScenarioText(text: string): HandoutSubject {
  const file = text === '' ? null : (parse(toPlainText(text)) as unknown);
  const fields = typeof file === 'object' && file !== null ? (file as Readonly<Record<string, unknown>>) : {};
  const line = (name: string) => (typeof fields[name] === 'string' ? fields[name] : '');
  const { minutes, sections } = fields;
  return {
    goal: line('goal'),
    misconception: line('misconception'),
    correction: line('correction'),
    teacher: line('teacher'),
    minutes: typeof minutes === 'number' ? minutes : 0,
    sections: Array.isArray(sections) ? sections.filter((section) => typeof section === 'string') : [],
  };
}

/** What was done up to a moment of a run that no scenario tells. */
export function handoutStepsOfRun(run: Run, until: Micros): OpenScenario['story'] {
  return run.commands
    .filter(({ at }) => at <= until)
    .map((act, index) => ({
      index,
      moment: { events: act.after, now: act.at },
      note: `${actionName(act)}.`,
      question: null,
    }));
}
