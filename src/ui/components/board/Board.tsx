import { type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { GoalProgress } from '../../../board/progress.ts';
import type { TaskText } from '../../../content/lessons/types.ts';
import { outlinePath } from '../../../design/role-outlines.ts';
import { proseToPlainText } from '../../../formats/prose.ts';
import { disabledRulesSummary } from '../../../narration/rules/disabled-rules.ts';
import { icons } from '../../kit/controls/index.ts';
import { ServerShape } from '../../kit/glyphs/index.ts';
import { type BoardState, hasReplayEnded, isAnimating, isPlayingByItself } from '../../store/board/session.ts';
import { SubscriptText } from '../text/SubscriptText.tsx';
import styles from './Board.module.css';
import { BoardButtons, type BoardButtonsProps } from './BoardButtons.tsx';
import { BoardPicture } from './BoardPicture.tsx';
import { ReplayMoves, ReplayPanels, replayAnnouncement } from './Replay.tsx';
import {
  type BoardMessage,
  boardText,
  directionsFor,
  isGoalShown,
  joinMessages,
  limitsOf,
  noteMessage,
  remedyText,
  resultMessage,
} from './text.ts';

const CROWN_RADIUS = 17;

interface Props extends Omit<BoardButtonsProps, 'hasIdea'> {
  readonly task: TaskText;
  /** Describes the situation at the start. */
  readonly introduction: string;
  /** Appears once the goal is reached. */
  readonly children?: ReactNode;
}

/** A task that fills its parent: one card with the goal, what happened and the buttons, and the picture to act on. */
export function Board({ task, introduction, children, ...buttonProps }: Props): ReactNode {
  const { session } = buttonProps;
  const state = useStore(session.store);
  const { view, replay } = state;
  const { board } = session.setup;
  const result = resultMessage(state);
  const note = noteMessage(state, task, board);
  const isSolved = isGoalShown(state);
  const { title, subtitle, look } = headingOf(state, task, introduction);
  const goal = useRef<HTMLHeadingElement>(null);
  const text = useRef<HTMLDivElement>(null);
  useEffect(() => goal.current!.focus({ preventScroll: true }), [session]);
  useEffect(() => void text.current!.scrollTo(0, 0), [view, state.note]);
  const progress = view?.stages.at(replay ? -1 : state.stage)!.progress;
  function undoOnShortcut({ key, ctrlKey, metaKey, shiftKey, target }: KeyboardEvent): void {
    if (target instanceof HTMLTextAreaElement) return;
    if (key.toLowerCase() === 'z' && !shiftKey && (ctrlKey || metaKey)) void session.undo();
  }
  const limits = limitsOf(board, state.moves);
  const rulesOff = disabledRulesSummary(view?.stages.at(-1)!.scene.disabledRules ?? []);
  const announcement = replay
    ? replayAnnouncement(state, board)
    : joinMessages(note?.tone === 'hint' ? [note] : [result, isSolved ? { ...note!, lead: `${title}.` } : note]);
  return (
    <div onKeyDown={undoOnShortcut} className={styles.board} data-look={look} data-replay={replay ? '' : undefined}>
      <div className={styles.card}>
        <div className={styles.goal}>
          {isSolved &&
            (look === 'broken' ? <icons.Warning /> : look === 'stopped' ? <icons.Shield /> : <icons.CheckCircle />)}
          <div className={styles.titles}>
            <h1 ref={goal} tabIndex={-1}>
              <SubscriptText text={title} />
            </h1>
            <p>
              {rulesOff !== '' && look !== 'broken' && (
                <b className={styles.ruleOff}>
                  <icons.SwitchOff />
                  {rulesOff}
                </b>
              )}{' '}
              <span className={styles.subtitle}>
                <SubscriptText text={subtitle} />
              </span>{' '}
              {!isSolved && limits.length > 0 && <b className={styles.limits}>{limits.join(' · ')}</b>}
            </p>
            {task.listedGoal && !isSolved && (
              <ul className={styles.conditions}>
                {task.listedGoal.items.map((item) => (
                  <li key={item}>{item}</li>
                ))}
              </ul>
            )}
          </div>
          {progress && <GoalMeter {...progress} />}
        </div>
        <div ref={text} className={styles.text} role="group" aria-label={boardText.progress} tabIndex={0}>
          {note?.tone !== 'hint' && look !== 'broken' && <Message message={result} />}
          {note ? (
            <Message message={note} />
          ) : (
            <p className={styles.directions}>
              {view === null
                ? 'Loading…'
                : !isAnimating(state) && !isPlayingByItself(state) && directionsFor(view, board)}
            </p>
          )}
          {isSolved && !replay && task.rule && (
            <Message message={{ tone: 'plain', lead: remedyText(board).lead, text: task.rule }} />
          )}
          {isSolved && (!replay || hasReplayEnded(state)) && children}
          {!isSolved && (
            <p className={styles.introduction} data-is-first={state.moves.length === 0 && !note ? '' : undefined}>
              <SubscriptText text={subtitle} />
            </p>
          )}
        </div>
        <div className={styles.buttons}>
          <BoardButtons {...buttonProps} hasIdea={task.hint !== ''} />
        </div>
      </div>
      <div className={styles.picture}>
        {replay ? <ReplayPanels state={state} board={board} /> : <BoardPicture session={session} />}
      </div>
      {replay && <ReplayMoves session={session} />}
      <p role="status" className="visually-hidden">
        {!isAnimating(state) && announcement}
      </p>
    </div>
  );
}

interface Heading {
  readonly title: string;
  readonly subtitle: string;
  readonly look: 'open' | 'solved' | 'broken' | 'stopped';
}

function headingOf(state: BoardState, task: TaskText, introduction: string): Heading {
  // Several conditions are unreadable as one sentence.
  const instruction = task.listedGoal ? '' : proseToPlainText(task.instruction);
  const open = task.listedGoal ?? { instruction: task.instruction, introduction };
  const title = `${boardText.goal}: ${proseToPlainText(open.instruction)}`;
  if (!isGoalShown(state)) return { title, subtitle: proseToPlainText(open.introduction), look: 'open' };
  const { violation } = state.view!;
  if (violation) return { title: boardText.broke(violation.property), subtitle: violation.text, look: 'broken' };
  return task.impossibleGoals
    ? { title: boardText.stopped, subtitle: instruction, look: 'stopped' }
    : { title: boardText.solved, subtitle: instruction, look: 'solved' };
}

function Message({ message }: { readonly message: BoardMessage | null }): ReactNode {
  return (
    message && (
      <p className={styles.message} data-tone={message.tone}>
        <b>{message.lead}</b> <SubscriptText text={proseToPlainText(message.text)} />
      </p>
    )
  );
}

/** The progress toward a goal, as a count and as one slot for each thing that the goal needs. */
function GoalMeter({ total, needed = total, unit, detail, servers }: GoalProgress): ReactNode {
  const slots = Array.from({ length: needed }, (_, i) => {
    const server = servers[i];
    if (unit !== 'leaders')
      return (
        <span key={i} className={styles.slot} data-filled={server && ''}>
          {server && `S${server.id}`}
        </span>
      );
    return (
      <svg key={i} viewBox="-20 -26 40 46" width="40" height="46">
        {server ? (
          <ServerShape {...server} role="leader" status="up" radius={CROWN_RADIUS} minFontSize={14} bullet={false} />
        ) : (
          <path className={styles.emptyCrown} d={outlinePath('crown', CROWN_RADIUS)} />
        )}
      </svg>
    );
  });
  return (
    <div className={styles.meter}>
      <span className={styles.slots} aria-hidden="true">
        {slots}
      </span>
      <p>
        <b>{`${servers.length} of ${total} ${unit}`}</b> <span>{detail}</span>
      </p>
    </div>
  );
}
