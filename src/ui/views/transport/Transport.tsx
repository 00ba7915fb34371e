import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { Button, icons } from '../../kit/controls/index.ts';
import { actions, useStore, type State } from '../../store/index.ts';
import { ClockDisplay, SpeedControl, StepButtons } from './time-controls.tsx';
import { ClockSwitch, ManualClockControls } from './manual-clock.tsx';
import { MoreButton, NextKeyEventButton } from './menus.tsx';
import styles from './Transport.module.css';
import { transportText } from './text.ts';

/** What was chosen by hand is known up to here and can be played like any run; at its end one chooses. */
const selectRetold = (state: State) => state.events < state.end.events;

/** Time and what was done in it. */
export function Transport() {
  const manual = useStore((state) => state.manual);
  const retold = useStore(selectRetold);
  const search = useStore((state) => state.search?.label ?? '');
  return (
    <section
      id="transport"
      aria-label={transportText.transport}
      tabIndex={-1}
      className={styles.transport}
      data-manual={manual || undefined}
    >
      {(!manual || retold) && <PlayButton />}
      {manual && <ManualClockControls retold={retold} />}
      <StepButtons />
      {!manual && <NextKeyEventButton />}
      <ClockDisplay />
      {(!manual || retold) && <SpeedControl />}
      <span className={styles.acts}>
        {search !== '' ? (
          <Searching label={search} />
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
    <Button id="play" look="primary" className={styles.play} onClick={actions.togglePlay}>
      {playing ? <icons.Pause /> : <icons.Play />}
      {playing ? transportText.pause : transportText.play}
    </Button>
  );
}

/** The state names the act whole: "Undo crash S1". */
function UndoButton() {
  const act = useStore((state) => state.undoLabel);
  const name = act || transportText.nothingToUndo;
  return (
    <Button className={styles.act} unavailable={act === ''} aria-label={name} tip={name} onClick={actions.undo}>
      <icons.Undo />
      <span className={styles.actName}>
        <SubscriptText text={act || transportText.undo} />
      </span>
    </Button>
  );
}

function RedoButton() {
  const act = useStore((state) => state.redoLabel);
  const name = act || transportText.nothingToRedo;
  return (
    <Button className={styles.redo} unavailable={act === ''} aria-label={name} tip={name} onClick={actions.redo}>
      <icons.Redo />
      <span className={styles.actName}>
        <SubscriptText text={act || transportText.offers.redo} />
      </span>
    </Button>
  );
}

function SpaceTimeButton() {
  const dock = useStore((state) => state.dock);
  return (
    <Button
      className={styles.spaceTime}
      onClick={() => actions.setDock(dock === 'timeline' ? 'spaceTime' : 'timeline')}
    >
      {dock === 'timeline' ? transportText.spaceTime : transportText.toStage}
    </Button>
  );
}

const selectSearched = (state: State) => (state.search ? Math.max(0, state.clock - state.search.from) : 0);

/** A search through time that is under way: how far it has come, and how to end it. */
function Searching({ label }: { readonly label: string }) {
  return (
    <>
      <span className={styles.searching} role="status">
        <b>{label}</b> <span aria-hidden="true">{transportText.searched(useStore(selectSearched))}</span>
      </span>
      <Button look="primary" onClick={actions.cancelSearch}>
        {transportText.cancel}
      </Button>
    </>
  );
}
