import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { remedyOf } from '../../../board/remedy.ts';
import { Button, IconButton, icons } from '../../kit/controls/index.ts';
import { type MenuCommand, useMenu } from '../../kit/controls/use-menu.tsx';
import { type BoardSession, hasReplayEnded, isPlayingByItself } from '../../store/board/session.ts';
import { isShowMeHidden } from '../page/open-assignment.ts';
import { boardText, isGoalShown, isLost, remedyText } from './text.ts';

export interface BoardButtonsProps {
  readonly session: BoardSession;
  /** Labels the button that leaves a solved board. */
  readonly doneLabel: string;
  /** Labels the command that leaves it unsolved. */
  readonly skipLabel?: string;
  readonly onLeave: () => void;
  /** Whether the task has a hint in words. */
  readonly hasIdea: boolean;
  /** By default, the assignment that is open in this tab decides. */
  readonly hidesShowMe?: boolean;
  /** These follow the board's own commands in its menu. */
  readonly commands: readonly MenuCommand[];
}

/** The buttons that fit the board's state, and a menu with the rest. */
export function BoardButtons(props: BoardButtonsProps): ReactNode {
  const { session, skipLabel = boardText.skip, onLeave, commands, hidesShowMe = isShowMeHidden() } = props;
  const state = useStore(session.store);
  const isSolved = isGoalShown(state);
  const unsolvedCommands = [
    ...(hidesShowMe ? [] : [{ label: boardText.showMe, run: () => void session.showSolution() }]),
    { label: skipLabel, run: onLeave },
  ];
  const { buttonProps, menu } = useMenu(boardText.more, [
    ...(isSolved ? [{ label: boardText.undo, run: () => void session.undo() }] : unsolvedCommands),
    ...(state.moves.length > 0 ? [{ label: boardText.startOver, run: () => void session.startOver() }] : []),
    ...commands,
  ]);
  return (
    <>
      {isSolved ? <SolvedButtons {...props} /> : <HelpButtons {...props} />}
      <IconButton variant="quiet" label={boardText.more} {...buttonProps}>
        <icons.Dots />
      </IconButton>
      {menu}
    </>
  );
}

/** After an attack, the main button starts the replay, and leads on only once the replay has ended. */
function SolvedButtons({ session, doneLabel, onLeave }: BoardButtonsProps): ReactNode {
  const state = useStore(session.store);
  const isAttack = remedyOf(session.setup.board) !== undefined;
  const leadsOn = !isAttack || hasReplayEnded(state);
  const mainButton = useRef<HTMLButtonElement>(null);
  useEffect(() => mainButton.current!.focus({ preventScroll: true }), []);
  const leave = { children: doneLabel, onClick: onLeave };
  const replay = state.replay
    ? { children: 'Skip to the end', onClick: () => void session.replayWithRule(state.replay!.plan.endCount) }
    : { children: `Replay ${remedyText(session.setup.board).on}`, onClick: () => void session.replayWithRule() };
  return (
    <>
      {leadsOn ? (
        <Button variant="quiet" onClick={() => void session.startOver()}>
          <icons.Undo />
          {boardText.retry}
        </Button>
      ) : (
        <Button variant="quiet" {...leave} />
      )}
      <Button
        ref={mainButton}
        variant={leadsOn || !state.replay ? 'primary' : 'plain'}
        {...(leadsOn ? leave : replay)}
      />
    </>
  );
}

function HelpButtons({ session, hasIdea }: BoardButtonsProps): ReactNode {
  const state = useStore(session.store);
  const { moves, note } = state;

  function chooseHelp(): readonly [string, () => Promise<void>] {
    if (note?.kind === 'failed') return [boardText.retry, session.refresh];
    if (note?.kind === 'unfinished')
      return [boardText.retry, note.isForShowMe ? session.showSolution : () => session.hint(false)];
    if (isPlayingByItself(state)) return [boardText.stop, session.interrupt];
    if (note?.kind === 'goBack')
      return [boardText.goBack(moves.length - note.moveCount), () => session.goBackTo(note.moveCount)];
    return [note?.kind === 'idea' ? boardText.nextHint : boardText.hint, () => session.hint(hasIdea)];
  }
  const [helpLabel, help] = chooseHelp();
  return (
    <>
      <Button
        variant={isLost(state) && note === null ? 'primary' : 'quiet'}
        unavailable={moves.length === 0}
        onClick={() => void session.undo()}
      >
        <icons.Undo />
        {boardText.undo}
      </Button>
      <Button onClick={() => void help()}>
        {helpLabel === boardText.hint && <icons.Bulb />}
        {helpLabel}
      </Button>
    </>
  );
}
