import { useShallow } from 'zustand/react/shallow';
import { Button, cx } from '../../kit/controls/index.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { brokenRulesSummary } from '../../../narration/rules/broken-rules.ts';
import { spoilerFreeHeadline } from '../lesson-player/headlines.ts';
import { currentLessonStep } from '../../components/question/lesson-selectors.ts';
import { Prose } from '../../components/text/Prose.tsx';
import headline from '../../components/headline/Headline.module.css';
import { HeadlineText } from '../../components/headline/HeadlineText.tsx';
import { ClickerButtons } from './ClickerButtons.tsx';
import { toggleProjectorLogs } from './logs-visibility.ts';
import styles from './projector.module.css';
import { projectorText } from './text.ts';

/** A line of the headline holds so many letters; more stand below it. */
const LINE = 72;

const isLong = (text: string): boolean => text.length > LINE;

/** '' where nothing is said, or the question's own place says it. A note of a scenario tells what is true at its end. */
function selectCaption({ lesson }: State): string {
  if (lesson === null || (lesson.fromScenario && lesson.position.phase === 'going')) return '';
  const step = currentLessonStep(lesson);
  if (step.question !== undefined) return '';
  return step.task !== undefined && lesson.position.phase === 'doing'
    ? `${step.text} ${step.task.instruction}`
    : step.text;
}

/** What is true now, and below it what there is to see; the code of this moment at the right. */
export function ProjectorHeadline({ onNotes }: { readonly onNotes: () => void }) {
  const { term, text, support, broken } = useStore(useShallow(spoilerFreeHeadline));
  const unsafe = useStore((state) => state.unsafe);
  const caption = useStore(selectCaption);
  const hasEntries = useStore((state) => state.logs.longest > 0);
  const off = unsafe.length > 0 && !broken ? brokenRulesSummary(unsafe) : '';
  const told = caption !== '' && !isLong(caption) ? caption : off || support;
  return (
    <header className={cx(headline.headline, styles.headline)} data-broken={broken || undefined}>
      <HeadlineText term={term} text={text} support={told} />
      <nav className={styles.nav} aria-label={projectorText.presentation}>
        {/* For whoever stands at the machine: seen while the pointer moves. */}
        <span className={styles.passing}>
          {hasEntries && (
            <Button look="headline" onClick={toggleProjectorLogs}>
              {projectorText.logs}
            </Button>
          )}
          <Button look="headline" className={styles.notes} onClick={onNotes}>
            {projectorText.notes}
          </Button>
          <Button look="headline" onClick={actions.leavePresentation}>
            {projectorText.leave}
          </Button>
        </span>
        <Button look="headline" aria-label={projectorText.showCode} onClick={() => actions.openDialog('qrCode')}>
          <CodeGlyph />
          <kbd className={styles.key}>A</kbd>
        </Button>
        <ClickerButtons />
      </nav>
    </header>
  );
}

/** Three finders and some modules: a code as one remembers it. */
function CodeGlyph() {
  return (
    <svg
      width="16"
      height="16"
      viewBox="0 0 16 16"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.6"
      aria-hidden="true"
    >
      <path d="M1 1h5v5H1zM10 1h5v5h-5zM1 10h5v5H1z" />
      <path d="M10 10h2v2h-2zM13 13h2v2h-2zM13 9h2M9 14h2" />
    </svg>
  );
}

/** The step of a lesson, where it is too long for the line of the headline. */
export function ProjectorCaption() {
  const text = useStore(selectCaption);
  if (!isLong(text)) return null;
  return (
    <p className={styles.caption}>
      <Prose text={text} plain />
    </p>
  );
}
