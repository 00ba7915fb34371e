import type { ReactNode } from 'react';
import { Button } from '../../kit/controls/index.ts';
import type { LessonStep } from '../../../content/lessons/types.ts';
import { actions, type OpenLesson } from '../../store/index.ts';
import { lessonPlayerText } from './text.ts';
import styles from './LessonPanel.module.css';

/** What each phase of a step is told. */
export interface LessonPhaseProps {
  readonly open: OpenLesson;
  readonly step: LessonStep;
  /** What was asked for besides, above the way on: a rule, a comparison. */
  readonly children: ReactNode;
}

/** The way on, always in sight at the foot of the panel, within reach of a thumb. */
export function StepFooter({ first = false, children }: { readonly first?: boolean; readonly children?: ReactNode }) {
  return (
    <div className={styles.foot} data-leads="">
      {children}
      {!first && (
        <Button look="quiet" className={styles.back} onClick={actions.backInLesson}>
          {lessonPlayerText.back}
        </Button>
      )}
    </div>
  );
}

/** On from what is read or explained. */
export function ContinueButton({ open: { lesson, position } }: Pick<LessonPhaseProps, 'open'>) {
  const last = position.step === lesson.steps.length - 1;
  return (
    <StepFooter first={position.step === 0}>
      <Button look="primary" onClick={actions.continueLesson}>
        {last ? lessonPlayerText.finish : lessonPlayerText.next}
      </Button>
    </StepFooter>
  );
}
