import { useLayoutEffect, useRef } from 'react';
import { onAnimationFrame, wakeAnimationLoop } from '../../kit/animation-loop.ts';
import { findMessage, type AnswerMessageRef } from '../../components/question/answers.ts';
import { selectHighlights, selectPickedAnswer } from '../../components/question/lesson-selectors.ts';
import { useStore } from '../../store/index.ts';
import { timerRingRadius } from './layout/arrangement.ts';
import type { StageAnimator } from './layout/animator.ts';
import type { StageContent } from './Scene.tsx';
import styles from './Stage.module.css';

/** A halo around what a lesson points at, a ring around what is picked. */
type Look = 'halo' | 'pick';

/** Marks of a lesson, under the servers and messages of the stage. */
export function LessonMarks({ arrangement, messages, movers }: StageContent) {
  const highlights = useStore(selectHighlights);
  const pick = useStore(selectPickedAnswer);
  const { positions, ring, wide } = arrangement;
  const around = (look: Look, id: number) => {
    const { x, y } = positions[id] ?? ring.centre;
    // Outside the plate that keeps the lines off a token.
    const reach = timerRingRadius(wide.includes(id)) + (look === 'halo' ? 0.52 : 0.32);
    return <circle key={`${look} ${id}`} className={styles[look]} cx={x} cy={y} r={ring.radius * reach} />;
  };
  const behind = (look: Look, ref: AnswerMessageRef) => {
    const id = findMessage(messages, ref)?.id;
    return id !== undefined && <Flying key={`${look} ${id}`} id={id} look={look} movers={movers} />;
  };
  return (
    <svg className={styles.layer} aria-hidden="true">
      {highlights.map((one) => one.kind === 'server' && around('halo', one.server))}
      {pick?.kind === 'server' && pick.servers.map((id) => around('pick', id))}
      {highlights.map((one) => one.kind === 'message' && behind('halo', one.message))}
      {pick?.kind === 'message' && behind('pick', pick.message)}
    </svg>
  );
}

function Flying({ id, look, movers }: { readonly id: number; readonly look: Look; readonly movers: StageAnimator }) {
  const circle = useRef<SVGCircleElement>(null);
  useLayoutEffect(
    () =>
      onAnimationFrame(() => {
        const place = movers.place(id);
        const where = place ? `translate(${place.x.toFixed(1)} ${place.y.toFixed(1)})` : 'scale(0)';
        circle.current?.setAttribute('transform', where);
        return useStore.getState().playing;
      }),
    [id, movers],
  );
  useLayoutEffect(wakeAnimationLoop);
  return <circle ref={circle} className={styles[look]} r={look === 'halo' ? 26 : 22} />;
}
