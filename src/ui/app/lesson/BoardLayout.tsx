import { findRepeatedSection } from '../../../content/essay/course.ts';
import { Board } from '../../components/board/Board.tsx';
import { boardText } from '../../components/board/text.ts';
import { currentLessonStep } from '../../components/question/lesson-selectors.ts';
import { useLayout } from '../../hooks/use-screen.ts';
import type { BoardSession } from '../../store/board/session.ts';
import { actions, type OpenLesson, useStore } from '../../store/index.ts';
import { OwnWords } from '../../views/lesson-player/OwnWords.tsx';
import { requestPanelFocus } from '../../views/lesson-player/pending-focus.ts';
import { StepMore } from '../../views/lesson-player/StepMore.tsx';
import { lessonPlayerText } from '../../views/lesson-player/text.ts';
import { Frame } from '../frame/Frame.tsx';
import { shortcuts, shortcutsOnEveryPage } from '../keyboard/shortcuts.ts';
import styles from './LessonLayout.module.css';

const BOARD_SHORTCUTS = [...shortcutsOnEveryPage, ...shortcuts.filter(({ action }) => action === 'present')];

function leaveBoard(): void {
  requestPanelFocus();
  actions.skipTask();
}

function goBack(): void {
  requestPanelFocus();
  actions.goToPreviousLessonStep();
}

/** The layout of a lesson step whose task has a board. */
export function BoardLayout({
  openLesson,
  session,
}: {
  readonly openLesson: OpenLesson;
  readonly session: BoardSession;
}) {
  const step = currentLessonStep(openLesson);
  const { id, text, task } = step;
  const offersDetour = useStore((state) => state.placeToReturnTo === null);
  const essaySection = useStore((state) => findRepeatedSection(openLesson.lesson.id, id, state.triedEssayFixes));
  const layout = useLayout();
  const board = (
    <Board
      key={id}
      session={session}
      task={task!}
      introduction={essaySection ? `${lessonPlayerText.repeatsEssay(essaySection)} ${text}` : text}
      doneLabel={lessonPlayerText.next}
      onLeave={leaveBoard}
      commands={[
        ...(openLesson.position.step > 0 ? [{ label: boardText.back, run: goBack }] : []),
        ...(offersDetour ? [{ label: lessonPlayerText.tryMore, run: () => actions.startDetour('run') }] : []),
      ]}
    >
      {task!.reason && <OwnWords lessonId={openLesson.lesson.id} stepId={id} ourReason={task!.reason} />}
      <StepMore step={step} />
    </Board>
  );
  return (
    <Frame
      className={styles.board}
      main={{ fullArea: board }}
      shortcuts={BOARD_SHORTCUTS}
      data-layout={layout}
      data-lesson="board"
    />
  );
}
