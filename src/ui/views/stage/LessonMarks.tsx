import { useLayoutEffect, useRef } from 'react';
import { onAnimationFrame, wakeAnimationLoop } from '../../kit/animation-loop.ts';
import { findMessage, type AnswerMessageRef } from '../../components/question/answers.ts';
import { selectHighlights, selectPickedAnswer } from '../../components/question/lesson-selectors.ts';
import { useStore } from '../../store/index.ts';
import { timerRingRadius } from './layout/arrangement.ts';
import type { StageAnimator } from './layout/animator.ts';
import type { StageContent } from './Scene.tsx';
import styles from './Stage.module.css';

/** A halo marks what a lesson highlights, and a ring marks the student's chosen answer. */
type MarkKind = 'halo' | 'pick';

/** Draws a lesson's highlights under the servers and messages. */
export function LessonMarks({ stageLayout, messages, animator }: StageContent) {
  const highlights = useStore(selectHighlights);
  const pickedAnswer = useStore(selectPickedAnswer);
  const { positions, ring, wideRingServers } = stageLayout;
  const serverMark = (markKind: MarkKind, id: number) => {
    const { x, y } = positions[id] ?? ring.center;
    // Large enough to clear the background circle that hides the links near a server.
    const scale = timerRingRadius(wideRingServers.includes(id)) + (markKind === 'halo' ? 0.52 : 0.32);
    return (
      <circle key={`${markKind} ${id}`} className={styles[markKind]} cx={x} cy={y} r={ring.serverRadius * scale} />
    );
  };
  const messageMark = (markKind: MarkKind, ref: AnswerMessageRef) => {
    const id = findMessage(messages, ref)?.id;
    return id !== undefined && <MovingMark key={`${markKind} ${id}`} id={id} markKind={markKind} animator={animator} />;
  };
  return (
    <svg className={styles.layer} aria-hidden="true">
      {highlights.map((highlight) => highlight.kind === 'server' && serverMark('halo', highlight.server))}
      {pickedAnswer?.kind === 'server' && pickedAnswer.servers.map((id) => serverMark('pick', id))}
      {highlights.map((highlight) => highlight.kind === 'message' && messageMark('halo', highlight.message))}
      {pickedAnswer?.kind === 'message' && messageMark('pick', pickedAnswer.message)}
    </svg>
  );
}

function MovingMark({
  id,
  markKind,
  animator,
}: {
  readonly id: number;
  readonly markKind: MarkKind;
  readonly animator: StageAnimator;
}) {
  const circle = useRef<SVGCircleElement>(null);
  useLayoutEffect(
    () =>
      onAnimationFrame(() => {
        const position = animator.messagePosition(id);
        const transform = position ? `translate(${position.x.toFixed(1)} ${position.y.toFixed(1)})` : 'scale(0)';
        circle.current?.setAttribute('transform', transform);
        return useStore.getState().playing;
      }),
    [id, animator],
  );
  useLayoutEffect(wakeAnimationLoop);
  return <circle ref={circle} className={styles[markKind]} r={markKind === 'halo' ? 26 : 22} />;
}
