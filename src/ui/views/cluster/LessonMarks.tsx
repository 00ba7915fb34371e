import { useLayoutEffect, useRef } from 'react';
import { onAnimationFrame, wakeAnimationLoop } from '../../kit/animation-loop.ts';
import { findMessage } from '../../components/question/answers.ts';
import { selectHighlightedFocus, selectPickedAnswer } from '../../components/question/lesson-selectors.ts';
import { useStore } from '../../store/index.ts';
import { timerRingRadius } from './layout/cluster-layout.ts';
import type { ClusterAnimator } from './layout/animator.ts';
import type { ClusterViewContent } from './ClusterLayers.tsx';
import styles from './ClusterView.module.css';

/** How far each kind of mark extends beyond the ring that shows a server's election timer, in server radii. */
const MARK_MARGINS = { lessonHighlight: 0.52, chosenAnswer: 0.32 };
type MarkKind = keyof typeof MARK_MARGINS;

/** Draws a ring under the servers that a lesson's step is about, and under the student's chosen servers or message. */
export function LessonMarks({ clusterLayout, messages, animator }: ClusterViewContent) {
  const highlightedServers = useStore(selectHighlightedFocus)?.servers ?? [];
  const pickedAnswer = useStore(selectPickedAnswer);
  // `ring` is the circle on which the servers are arranged.
  const { positions, ring, serversWithWideTimerRing } = clusterLayout;
  const serverMark = (markKind: MarkKind, id: number) => {
    const { x, y } = positions[id] ?? ring.center;
    // Large enough to clear the background circle that hides the links near a server.
    const scale = timerRingRadius(serversWithWideTimerRing.includes(id)) + MARK_MARGINS[markKind];
    return (
      <circle key={`${markKind} ${id}`} className={styles[markKind]} cx={x} cy={y} r={ring.serverRadius * scale} />
    );
  };
  const pickedMessage = pickedAnswer?.kind === 'message' && findMessage(messages, pickedAnswer.message);
  return (
    <svg className={styles.layer} aria-hidden="true">
      {highlightedServers.map((id) => serverMark('lessonHighlight', id))}
      {pickedAnswer?.kind === 'server' && pickedAnswer.servers.map((id) => serverMark('chosenAnswer', id))}
      {pickedMessage && <MessageRing key={pickedMessage.id} id={pickedMessage.id} animator={animator} />}
    </svg>
  );
}

function MessageRing({ id, animator }: { readonly id: number; readonly animator: ClusterAnimator }) {
  const circle = useRef<SVGCircleElement>(null);
  useLayoutEffect(
    () =>
      onAnimationFrame(() => {
        const position = animator.messagePosition(id);
        const transform = position ? `translate(${position.x.toFixed(1)} ${position.y.toFixed(1)})` : 'scale(0)';
        circle.current?.setAttribute('transform', transform);
        // Request more frames only during playback.
        return useStore.getState().playing;
      }),
    [id, animator],
  );
  useLayoutEffect(wakeAnimationLoop);
  return <circle ref={circle} className={styles.chosenAnswer} r={22} />;
}
