import { sum } from 'd3';
import { Button, icons } from '../../kit/controls/index.ts';
import type { LessonPlan } from '../../../content/lessons/types.ts';
import { actions, useStore } from '../../store/index.ts';
import { type MaterialList, presentPlan } from './materials.ts';
import { teachText } from './text.ts';
import styles from './PlanFooter.module.css';

/** Shows how a plan's time is divided, with buttons that start it at its first unfinished lesson. */
export function PlanFooter({ list, plan }: { readonly list: MaterialList; readonly plan: LessonPlan }) {
  const { materials } = list;
  const nextIndex = useStore(({ progress }) => plan.lessonIds.findIndex((id) => !progress.lessons[id]?.done));
  const lessonMinutes = sum(materials, ({ minutes }) => minutes);
  const discussionMinutes = plan.minutes - lessonMinutes;
  const start = () =>
    nextIndex < 0 ? materials[0]!.open() : actions.openLesson(plan.lessonIds[nextIndex]!, '', plan.id);
  return (
    <div className={styles.footer}>
      <p className={styles.legend}>
        <b>{teachText.minutes(plan.minutes)}</b> <span>{teachText.lessonTime(lessonMinutes)}</span>{' '}
        {discussionMinutes > 0 && <span data-discussion>{teachText.discussionTime(discussionMinutes)}</span>}
      </p>
      <div className={styles.bar} aria-hidden="true">
        {materials.map(({ fragment, minutes }) => (
          <span key={fragment} style={{ flexGrow: minutes }} />
        ))}
        {discussionMinutes > 0 && <span data-discussion style={{ flexGrow: discussionMinutes }} />}
      </div>
      <div className={styles.buttons}>
        <Button onClick={() => void start()}>
          {nextIndex < 0
            ? teachText.restartPlan
            : nextIndex === 0
              ? teachText.startPlan
              : teachText.continuePlan(nextIndex + 1)}
        </Button>
        <Button variant="primary" onClick={() => presentPlan(list)}>
          <icons.Play />
          {teachText.presentPlan}
        </Button>
      </div>
    </div>
  );
}
