import { useId } from 'react';
import { Button, cx } from '../../kit/controls/index.ts';
import { actions } from '../../store/index.ts';
import { NOTES_HEADING_ID } from './InstructorNotes.tsx';
import { type MaterialList, presentPlan } from './materials.ts';
import { teachText } from './text.ts';
import styles from './Teach.module.css';

/** The focus follows, because on a narrow screen the notes are out of view. */
function showNotes({ id }: MaterialList): void {
  actions.setPage('teach', id);
  requestAnimationFrame(() => document.getElementById(NOTES_HEADING_ID)?.focus());
}

/** The ready-made lesson plans. */
export function PlanList(props: { readonly lists: readonly MaterialList[]; readonly shownList: MaterialList }) {
  const headingId = useId();
  return (
    <section className={cx(styles.card, styles.plans)} aria-labelledby={headingId}>
      <h2 id={headingId}>{teachText.plans}</h2>
      <p>{teachText.plansHint}</p>
      <ul>
        {props.lists.map(
          (list) =>
            list.plan && (
              <li key={list.id} aria-current={list === props.shownList || undefined}>
                <h3>{list.title}</h3>
                <p>{list.plan.summary}</p>
                <div className={styles.buttons}>
                  <span>{teachText.planFacts(list.materials.length, list.plan.minutes)}</span>
                  <Button aria-label={teachText.notesFor(list.title)} onClick={() => showNotes(list)}>
                    {teachText.notes}
                  </Button>
                  <Button aria-label={teachText.presentNamed(list.title)} onClick={() => presentPlan(list)}>
                    {teachText.present}
                  </Button>
                </div>
              </li>
            ),
        )}
      </ul>
    </section>
  );
}
