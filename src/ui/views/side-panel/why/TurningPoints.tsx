import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { withoutForcingCommand } from '#narration/explanations/answer.ts';
import { formatClock, pluralize, sentenceOf } from '#narration/index.ts';
import { NarrationText } from '#ui/components/text/NarrationText.tsx';
import { useWorkerQuery } from '#ui/hooks/use-worker-query.ts';
import { isFocusLost } from '#ui/kit/focus/focus-recovery.ts';
import { focusAsIfClicked, wasFocusedWithoutKeyboard } from '#ui/kit/focus/focus-source.ts';
import { moveRovingFocus } from '#ui/kit/focus/roving-focus.ts';
import { actions, useStore } from '#ui/store/index.ts';
import type { StorySoFar } from '#workers/simulation/protocol.ts';
import { PanelNote } from '../shared/parts.tsx';
import { usePanelAnchor } from '../shared/use-panel-anchor.ts';
import { Step } from './CausalChain.tsx';
import { LatestEvent } from './LatestEvent.tsx';
import { SuggestedQuestions } from './SuggestedQuestions.tsx';
import { useIsBeingRead } from './use-why.ts';
import styles from './why.module.css';

const labels = {
  title: 'The story so far',
  list: 'Turning points',
  none: 'No turning point yet.',
  unfinished: 'This list is behind. It catches up when you pause.',
  omitted: (count: number) =>
    `${pluralize(count, 'earlier turning point is', 'earlier turning points are')} not listed. Go back to see more.`,
} as const;

/** Playback has the worker most of the time, but a short backlog shouldn't wait for a pause. */
const MAX_REQUESTS_WHILE_PLAYING = 3;

async function loadStory({
  includesLater,
}: {
  readonly includesLater: boolean;
}): Promise<StorySoFar | 'unfinished' | null> {
  for (let count = 1; ; count++) {
    const story = await actions.fetchStorySoFar(includesLater);
    if (story !== 'unfinished' || (useStore.getState().playing && count >= MAX_REQUESTS_WHILE_PLAYING)) return story;
  }
}

/** The previous list stays while the next one loads. */
function useStory(isBeingRead: boolean): { story: StorySoFar | undefined; isBehind: boolean } {
  // A story's later events would give away its captions and answers.
  const includesLater = useStore(({ scenario }) => !scenario?.story.length);
  const commandCount = useStore(({ run }) => run?.commands.length);
  const playing = useStore((state) => state.playing);
  const isOpen = useStore((state) => state.panelOpen);
  // A command or a pause makes a new query, which is answered without the delay of playback.
  const query = useMemo(() => ({ includesLater, commandCount, playing }), [includesLater, commandCount, playing]);
  const reply = useWorkerQuery(loadStory, query, playing && (isBeingRead || !isOpen));
  const [story, setStory] = useState<StorySoFar>();
  if (reply && reply !== 'unfinished' && reply !== story) setStory(reply);
  return { story, isBehind: reply === 'unfinished' };
}

/** Lists the run's turning points. With `explainsCurrent`, the rule and the causes of the one at the present follow. */
export function TurningPoints({ explainsCurrent }: { readonly explainsCurrent: boolean }): ReactNode {
  const { isBeingRead, handlers } = useIsBeingRead();
  const { story, isBehind } = useStory(isBeingRead);
  const { points = [], omittedCount = 0 } = story ?? {};
  const position = useStore(({ eventCount }) => points.findLastIndex(({ moment }) => moment.events <= eventCount));
  const current = points[position];
  const anchor = usePanelAnchor('why', explainsCurrent && story !== undefined);
  const listRef = useRef<HTMLOListElement>(null);
  // `scrollIntoView` would also scroll the panel, away from what the user is reading.
  useEffect(() => {
    const [list, row] = [listRef.current, listRef.current?.children[position]];
    if (!list || !(row instanceof HTMLElement)) return;
    list.scrollTop = Math.min(
      row.offsetTop,
      Math.max(list.scrollTop, row.offsetTop + row.offsetHeight - list.clientHeight),
    );
  }, [position, current?.heading]);
  const chosenRef = useRef<Element | null>(null);
  // The rest of a group of writes joins its start when the user goes there, which removes the chosen button.
  useEffect(() => {
    const chosen = chosenRef.current;
    if (chosen === null || chosen.isConnected) return;
    chosenRef.current = null;
    const button = listRef.current?.querySelector<HTMLElement>('[aria-current]');
    if (!button || !isFocusLost()) return;
    if (wasFocusedWithoutKeyboard(chosen)) focusAsIfClicked(button, { preventScroll: true });
    else button.focus();
  }, [story]);
  if (story === undefined && !isBehind) return null;
  return (
    <div ref={anchor} role="group" aria-label={labels.title} className={styles.why} {...handlers}>
      <div className={styles.story}>
        <h3 className={styles.question}>{labels.title}</h3>
        {omittedCount > 0 && <PanelNote size="small">{labels.omitted(omittedCount)}</PanelNote>}
        {points.length > 0 && (
          <ol
            ref={listRef}
            aria-label={labels.list}
            className={styles.turningPoints}
            onKeyDown={(event) => moveRovingFocus(event, 'button', 'vertical')}
          >
            {points.map(({ id, moment, heading, row }, i) => (
              <Step
                key={id}
                timeText={formatClock(moment.now)}
                iconShape={sentenceOf(withoutForcingCommand(row)).mark}
                isCurrent={i === position}
                isExplained={i <= position}
                tabIndex={i === Math.max(0, position) ? 0 : -1}
                onJump={() => {
                  chosenRef.current = document.activeElement;
                  actions.seekMoment(moment);
                }}
              >
                <NarrationText parts={[heading]} />
              </Step>
            ))}
          </ol>
        )}
        {(isBehind || points.length === 0) && (
          <PanelNote size="small">{isBehind ? labels.unfinished : labels.none}</PanelNote>
        )}
      </div>
      {explainsCurrent && current && (
        <LatestEvent
          title={current === points.at(-1) ? '' : current.heading}
          row={withoutForcingCommand(current.row)}
        />
      )}
      {explainsCurrent && (
        <div className={styles.questions}>
          <SuggestedQuestions currentQuestion={null} diagnosis={null} />
        </div>
      )}
    </div>
  );
}
