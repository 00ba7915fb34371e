/** All that can be found, each with the texts it is found by and with what opens it. */
import type { Lesson } from '../../../content/lessons/types.ts';
import type { QuizItem } from '../../../content/quiz/types.ts';
import { rulesByBox } from '../../../narration/index.ts';
import { ruleLabel } from '../../components/text/rule-label.ts';
import { actions, type ScenarioLibrary, type LibraryCard, type OpenLesson, type Syllabus } from '../../store/index.ts';
import { searchText } from './text.ts';

export type SearchEntryKind = 'lesson' | 'scenario' | 'question' | 'rule' | 'act';

export interface SearchEntry {
  readonly kind: SearchEntryKind;
  /** As topics name it: "lesson/figure-8/counts". */
  readonly id: string;
  readonly title: string;
  /** Beside the title: which step, which key. */
  readonly aside: string;
  /** Sentences that it is found by; the first says what it is. */
  readonly texts: readonly string[];
  /** One of these is enough at first sight. */
  readonly of: string;
  readonly open: () => void;
}

/** Something that can be done; whoever puts the page together knows what there is. */
export interface SearchableAction {
  readonly id: string;
  readonly title: string;
  readonly help: string;
  /** As it stands on a keyboard; '' where there is none. */
  readonly key: string;
  readonly run: () => void;
}

interface Content {
  readonly syllabus: Syllabus;
  readonly library: ScenarioLibrary;
  readonly acts: readonly SearchableAction[];
  /** What comes after the step where its reader stands is not told before. */
  readonly lesson: OpenLesson | null;
}

export const buildSearchEntries = ({ syllabus, library, acts, lesson }: Content): readonly SearchEntry[] => [
  ...syllabus.lessons.flatMap((one) => ofLesson(one, lesson?.lesson.id === one.id ? lesson.position.step : Infinity)),
  ...library.cards.map(ofScenario),
  ...syllabus.quiz.flatMap(ofQuestion),
  ...rulesByBox().flatMap(({ box, rules }) =>
    rules.map(({ id, line, section }): SearchEntry => {
      const open = () => {
        actions.setPage('run');
        actions.openRule(id);
      };
      return {
        kind: 'rule',
        id: `rule/${id}`,
        title: ruleLabel(id),
        aside: box,
        texts: [line, section],
        of: id,
        open,
      };
    }),
  ),
  ...acts.map(({ id, title, help, key, run }): SearchEntry => {
    const open = () => {
      actions.setPage('run');
      run();
    };
    return { kind: 'act', id: `act/${id}`, title, aside: key, texts: [searchText.acts[id] ?? help], of: id, open };
  }),
];

/*
 * What many wrongly think of it is left out, in lessons, scenarios and questions: a line of a list that says it would be
 * read as true.
 */

/** The lesson, and each of its steps up to this one. */
function ofLesson({ id, title, goal, minutes, sections, steps }: Lesson, upTo: number): readonly SearchEntry[] {
  const lesson: SearchEntry = {
    kind: 'lesson',
    id: `lesson/${id}`,
    title,
    aside: searchText.minutes(minutes),
    texts: [goal, sections.join(', ')],
    of: id,
    open: () => void actions.openLesson(id),
  };
  const ofSteps = steps.slice(0, upTo + 1).map((step, i): SearchEntry => ({
    kind: 'lesson',
    id: `lesson/${id}/${step.id}`,
    title,
    aside: searchText.step(i + 1, steps.length),
    texts: [...sentencesOf(step.text), ...(step.question ? [step.question.text] : [])],
    of: id,
    open: () => void actions.openLesson(id, step.id),
  }));
  return [lesson, ...ofSteps];
}

const ofScenario = ({ name, title, goal, minutes, correction, sections, rules }: LibraryCard): SearchEntry => ({
  kind: 'scenario',
  id: `scenario/${name}`,
  title,
  aside: searchText.minutes(minutes),
  texts: [goal, ...sentencesOf(correction), [...sections, ...rules].join(', ')],
  of: name,
  open: () => void actions.openScenario(name, { playing: true }),
});

/** Every guise in which it is asked. */
const ofQuestion = ({ id, variants }: QuizItem): readonly SearchEntry[] =>
  variants.map(({ text }, form) => ({
    kind: 'question',
    id: form === 0 ? `question/${id}` : `question/${id}/${form + 1}`,
    title: text,
    aside: '',
    texts: [],
    of: id,
    open: () => actions.openQuizItem(id, form),
  }));

const sentencesOf = (text: string): readonly string[] => text.split(/(?<=[.?!]) (?=[\p{Lu}(])/u);
