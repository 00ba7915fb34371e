import { type KeyboardEvent, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { findCommand, sortByLabelLength } from '../../../components/commands/available-commands.ts';
import { useWindowValue } from '../../../hooks/use-screen.ts';
import { Button, recoverFocus, focusPassively, moveRovingFocus } from '../../../kit/controls/index.ts';
import type { Box } from '../../../geometry/plane.ts';
import { type State, useStore } from '../../../store/index.ts';
import { type StageAction, availableActionsFor, modelCheckQueriesFor } from './available-actions.ts';
import type { Barrier } from './barriers.ts';
import type { StageContent } from '../Scene.tsx';
import styles from './ContextActions.module.css';
import { type ActionButtonSize, placeActions } from './action-placement.ts';
import { runStageAction } from './ContextMenu.tsx';
import type { StageTarget, StageActionContext } from './targets.ts';
import { selectStagePace, selectPausedTime } from '../network/use-messages.ts';
import { stageText } from '../text.ts';

export interface SelectionActionsProps extends Pick<StageContent, 'arrangement' | 'selection'> {
  readonly world: StageActionContext;
  /** Their buttons stand already. */
  readonly barriers: readonly Barrier[];
  /** An act that asks for a figure first, and where its button stands. */
  readonly onAsk: (thing: StageTarget, button: HTMLElement, offer: StageAction) => void;
  /** Why an act was refused. */
  readonly say: (sentence: string) => void;
  /** Words of messages give way to them. */
  readonly onPlace: (box: Box | null) => void;
}

const isWide = (): boolean => window.innerWidth >= 900;

/** With another tool in hand the stage is there to be drawn on. */
const selectIsFree = (state: State): boolean => state.tool === 'select';

/** Where no message can be reached its buttons would be gone before the pointer is there. */
const selectIsReachable = (state: State): boolean =>
  state.selection.kind !== 'message' || selectStagePace(state) === 'reachable';

/** What can be done to the selection, as buttons beside it. On small windows and in full pictures Inspect alone has them. */
export function SelectionActions(props: SelectionActionsProps) {
  const { selection, world } = props;
  const wide = useWindowValue(isWide, true);
  // There Inspect is not at hand.
  const embedded = useStore((state) => state.embedded);
  const reachable = useStore(selectIsReachable);
  const free = useStore(selectIsFree);
  const { kind } = selection;
  if (kind === 'none' || kind === 'entry' || kind === 'event' || !(wide || embedded) || !reachable || !free)
    return null;
  // What has no key is wanted rarely: the menu and Inspect have it.
  const offers = sortByLabelLength(availableActionsFor(selection, world)).filter(
    ({ id, key, act }) => (act.kind === 'ask' ? key : findCommand(id)?.key) !== '',
  );
  // The last ones give way where room is short. Reading can: the row of tools has it too.
  if (kind === 'server') offers.sort((a, b) => Number(a.id === 'read') - Number(b.id === 'read'));
  if (!embedded) offers.push(...modelCheckQueriesFor(selection));
  return (
    offers.length > 0 && <ActionButtons key={stageText.thing(selection)} {...props} thing={selection} offers={offers} />
  );
}

/** Its button on the stage. */
const selectedTarget = () => document.querySelector<HTMLElement>('[data-thing][data-selected]');

const NOTHING: readonly ActionButtonSize[] = [];
/** As wide as the style sheet makes the cap of a key with the gap before it. */
const CAP = 24;

function ActionButtons(
  props: SelectionActionsProps & { readonly thing: StageTarget; readonly offers: readonly StageAction[] },
) {
  const { arrangement, barriers, world, thing, offers, onAsk, say, onPlace } = props;
  const toolbar = useRef<HTMLDivElement>(null);
  const [buttons, setButtons] = useState(NOTHING);
  const { messages } = world;
  const resting = Number.isNaN(useStore(selectPausedTime)) ? null : messages;
  const [stop, setStop] = useState('');
  /** What was pressed last, and what stood beside it then. */
  const pressed = useRef<{ readonly at: number; readonly among: readonly string[] } | null>(null);
  const ids = offers.map(({ id }) => id);
  const names = ids.join();
  const message = messages.find(({ id }) => thing.kind === 'message' && id === thing.message);
  const place = useMemo(() => {
    if (buttons.length === 0) return null;
    return placeActions(thing, buttons, { arrangement, message, resting, taken: barriers.map(({ box }) => box) });
  }, [thing, buttons, arrangement, barriers, message, resting]);
  useEffect(() => {
    onPlace(place);
    return () => onPlace(null);
  }, [onPlace, place]);

  useLayoutEffect(() => {
    setButtons(
      [...toolbar.current!.querySelectorAll('button')].map((button) => {
        const cap = button.querySelector('kbd') ? CAP : 0;
        const shown = 'caps' in toolbar.current!.dataset ? cap : 0;
        return { width: button.offsetWidth - shown, height: button.offsetHeight, cap };
      }),
    );
  }, [names]);
  // What was pressed may be gone by now. The focus goes to what has taken its place, as Restart does that of Crash, else
  // to what it was done to: the next key must not press something else.
  useEffect(() => {
    const { at, among } = pressed.current ?? { at: -1, among: [] };
    pressed.current = null;
    if (at < 0 || document.activeElement !== document.body) return;
    const next = names.split(',')[at];
    if (next !== undefined && !among.includes(next)) toolbar.current?.querySelectorAll('button')[at]?.focus();
    else focusPassively(selectedTarget());
  }, [names]);
  useEffect(() => () => void (pressed.current && recoverFocus()), []);

  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (moveRovingFocus(event, 'button:not([data-spare])', 'horizontal') || event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    selectedTarget()?.focus();
  };
  return (
    <div
      ref={toolbar}
      role="toolbar"
      aria-label={stageText.thing(thing)}
      data-control=""
      className={styles.acts}
      data-anchor={place?.anchor}
      data-caps={place?.caps ? '' : undefined}
      style={place ? { left: place.left, top: place.top, width: place.right - place.left + 1 } : undefined}
      onKeyDown={onKeyDown}
    >
      {place?.anchor === 'foot' && <b>{stageText.brief(thing)}</b>}
      {offers.map((offer, i) => {
        const { id, label, key, act } = offer;
        return (
          <Button
            key={id}
            data-spare={place && i >= place.count ? '' : undefined}
            // The run can be paused too.
            aria-label={`${label}, ${stageText.thing(thing)}`}
            aria-keyshortcuts={key || undefined}
            tabIndex={id === (ids.includes(stop) ? stop : ids[0]) ? 0 : -1}
            onFocus={() => setStop(id)}
            onClick={({ currentTarget }) => {
              pressed.current = { at: i, among: ids };
              if (act.kind === 'ask') onAsk(thing, currentTarget, offer);
              else runStageAction(thing, act, say);
            }}
          >
            {label}
            {/* One with a modifier would be longer than what it does. */}
            {key.length === 1 && <kbd aria-hidden="true">{key}</kbd>}
          </Button>
        );
      })}
    </div>
  );
}
