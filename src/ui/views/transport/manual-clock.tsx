import { Button, icons, ToggleGroup } from '../../kit/controls/index.ts';
import { actions, catalog, useStore, type NextEventChoice } from '../../store/index.ts';
import { useWorkerQuery } from '../../hooks/use-worker-query.ts';
import styles from './Transport.module.css';
import { transportText } from './text.ts';

/** The query takes no arguments, so any constant works as its key. */
const QUERY_KEY = 'all';

/** The controls for the manual clock. While `isReplaying`, recorded events follow, so Play is the primary button. */
export function ManualClockControls({ isReplaying }: { readonly isReplaying: boolean }) {
  const undoLabel = useStore((state) => state.undoLabel);
  const choice = useSelectedChoice();
  const command = choice?.commands[0];
  const label = catalog.commands.find(({ id }) => id === command?.name)?.label;
  return (
    <>
      {(command !== undefined || !isReplaying) && (
        <Button
          {...(isReplaying ? {} : ({ id: 'play', variant: 'primary' } as const))}
          className={styles.play}
          onClick={() => (command ? void actions.command(command.name, command.args) : showChoices())}
        >
          <icons.StepForward />
          {label === undefined
            ? transportText.choose
            : choice === undefined || choice.subject.kind === 'message'
              ? transportText.deliver
              : transportText.commandAt(label, choice.subject.server)}
        </Button>
      )}
      <Button
        unavailable={undoLabel === ''}
        aria-label={undoLabel || transportText.nothingToUndo}
        tooltip={undoLabel || transportText.nothingToUndo}
        onClick={actions.undo}
      >
        <icons.Undo />
        <span className={styles.undoLabel}>{transportText.undo}</span>
      </Button>
      {!isReplaying && (
        <Button className={styles.random} onClick={actions.takeRandomEvent}>
          {transportText.randomChoice}
        </Button>
      )}
    </>
  );
}

/** Switches between the automatic and manual clocks. The switch is a command, so it can be undone. */
export function ClockSwitch() {
  return (
    <ToggleGroup
      label={transportText.clock}
      className={styles.clockSwitch}
      choices={[
        { value: 'auto', label: transportText.automaticClock },
        { value: 'manual', label: transportText.manualClock },
      ]}
      value="manual"
      onChange={(clock) => void actions.command('setClock', { clock })}
    />
  );
}

/** The list of possible next events is at the top of the Events tab. */
const showChoices = () => actions.openPanel('events');

/** Returns the possible next event that matches the selection, if any. */
function useSelectedChoice(): NextEventChoice | undefined {
  const choices = useWorkerQuery(actions.fetchNextEventChoices, QUERY_KEY);
  const selection = useStore((state) => state.selection);
  return choices?.find(({ subject }) =>
    subject.kind === 'message'
      ? selection.kind === 'message' && selection.message === subject.message
      : selection.kind === 'server' && selection.server === subject.server,
  );
}
