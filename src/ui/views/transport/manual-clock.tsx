import { Button, icons, ToggleGroup } from '../../kit/controls/index.ts';
import { actions, catalog, useStore, type NextEventChoice } from '../../store/index.ts';
import { useWorkerQuery } from '../../hooks/use-worker-query.ts';
import styles from './Transport.module.css';
import { transportText } from './text.ts';

/** There is one question about the present: all of it. */
const ALL = 'all';

/** The manual clock's face: nothing happens unless chosen. `retold`: what follows is known, and playing it comes first. */
export function ManualClockControls({ retold }: { readonly retold: boolean }) {
  const undo = useStore((state) => state.undoLabel);
  const choice = useSelectedChoice();
  const act = choice?.acts[0];
  const label = catalog.commands.find(({ id }) => id === act?.name)?.label;
  return (
    <>
      {(act !== undefined || !retold) && (
        <Button
          {...(retold ? {} : ({ id: 'play', look: 'primary' } as const))}
          className={styles.play}
          onClick={() => (act ? void actions.command(act.name, act.args) : showChoices())}
        >
          <icons.StepForward />
          {label === undefined
            ? transportText.choose
            : choice === undefined || choice.what.kind === 'message'
              ? transportText.deliver
              : transportText.act(label, choice.what.server)}
        </Button>
      )}
      <Button
        unavailable={undo === ''}
        aria-label={undo || transportText.nothingToUndo}
        tip={undo || transportText.nothingToUndo}
        onClick={actions.undo}
      >
        <icons.Undo />
        <span className={styles.takeBack}>{transportText.undo}</span>
      </Button>
      {!retold && (
        <Button className={styles.random} onClick={actions.takeRandomEvent}>
          {transportText.randomChoice}
        </Button>
      )}
    </>
  );
}

/** Which clock the run has; to change it is an act like any other, and can be undone. */
export function ClockSwitch() {
  return (
    <ToggleGroup
      label={transportText.clock}
      className={styles.clockSwitch}
      choices={[
        { value: 'auto', label: transportText.running },
        { value: 'manual', label: transportText.manual },
      ]}
      value="manual"
      onChange={(clock) => void actions.command('setClock', { clock })}
    />
  );
}

/** The list of choices begins the events. */
const showChoices = () => actions.openPanel('events');

/** Of what can happen next, that which is selected. */
function useSelectedChoice(): NextEventChoice | undefined {
  const choices = useWorkerQuery(actions.fetchNextEventChoices, ALL);
  const selection = useStore((state) => state.selection);
  return choices?.find(({ what }) =>
    what.kind === 'message'
      ? selection.kind === 'message' && selection.message === what.message
      : selection.kind === 'server' && selection.server === what.server,
  );
}
