import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { Button, icons } from '../../kit/controls/index.ts';
import { actions, useStore, type State } from '../../store/index.ts';
import { ClockDisplay, SpeedControl, StepButtons } from './time-controls.tsx';
import { ClockSwitch, ManualClockControls } from './manual-clock.tsx';
import { MoreButton, NextKeyEventButton } from './menus.tsx';
import styles from './Transport.module.css';
import { transportText } from './text.ts';

/** Whether there are recorded events after the current one. With the manual clock, only those can be played. */
const selectIsReplaying = (state: State) => state.eventCount < state.recordedEnd.events;

/** The playback controls: play, step, the clock, the speed, undo and redo. */
export function Transport() {
  const manual = useStore((state) => state.isManualClock);
  const isReplaying = useStore(selectIsReplaying);
  const searchLabel = useStore((state) => state.timeSearch?.label ?? '');
  return (
    <section
      id="transport"
      aria-label={transportText.transport}
      tabIndex={-1}
      className={styles.transport}
      data-manual={manual || undefined}
    >
      {(!manual || isReplaying) && <PlayButton />}
      {manual && <ManualClockControls isReplaying={isReplaying} />}
      <StepButtons />
      {!manual && <NextKeyEventButton />}
      <ClockDisplay />
      {(!manual || isReplaying) && <SpeedControl />}
      <span className={styles.actions}>
        {searchLabel !== '' ? (
          <Searching label={searchLabel} />
        ) : manual ? (
          <ClockSwitch />
        ) : (
          <>
            <UndoButton />
            <RedoButton />
            <SpaceTimeButton />
          </>
        )}
        <MoreButton />
      </span>
    </section>
  );
}

function PlayButton() {
  const playing = useStore((state) => state.playing);
  return (
    <Button id="play" variant="primary" className={styles.play} onClick={actions.togglePlay}>
      {playing ? <icons.Pause /> : <icons.Play />}
      {playing ? transportText.pause : transportText.play}
    </Button>
  );
}

/** `undoLabel` is the complete label, such as "Undo crash S1". */
function UndoButton() {
  const label = useStore((state) => state.undoLabel);
  const name = label || transportText.nothingToUndo;
  return (
    <Button className={styles.undo} unavailable={label === ''} aria-label={name} tooltip={name} onClick={actions.undo}>
      <icons.Undo />
      <span className={styles.actionName}>
        <SubscriptText text={label || transportText.undo} />
      </span>
    </Button>
  );
}

function RedoButton() {
  const label = useStore((state) => state.redoLabel);
  const name = label || transportText.nothingToRedo;
  return (
    <Button className={styles.redo} unavailable={label === ''} aria-label={name} tooltip={name} onClick={actions.redo}>
      <icons.Redo />
      <span className={styles.actionName}>
        <SubscriptText text={label || transportText.menuItems.redo} />
      </span>
    </Button>
  );
}

function SpaceTimeButton() {
  const historyView = useStore((state) => state.historyView);
  return (
    <Button
      className={styles.spaceTime}
      onClick={() => actions.setHistoryView(historyView === 'timeline' ? 'spaceTime' : 'timeline')}
    >
      {historyView === 'timeline' ? transportText.spaceTime : transportText.backToCluster}
    </Button>
  );
}

const selectSearchedDuration = (state: State) =>
  state.timeSearch ? Math.max(0, state.clock - state.timeSearch.startedAt) : 0;

/** Shows the progress of a running search for an event, with a button to cancel it. */
function Searching({ label }: { readonly label: string }) {
  return (
    <>
      <span className={styles.searching} role="status">
        <b>{label}</b> <span aria-hidden="true">{transportText.searched(useStore(selectSearchedDuration))}</span>
      </span>
      <Button variant="primary" onClick={actions.cancelTimeSearch}>
        {transportText.cancel}
      </Button>
    </>
  );
}
