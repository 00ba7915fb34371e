import { type KeyboardEvent, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { findCommand, sortByLabelLength } from '../../../components/commands/available-commands.ts';
import { useWindowValue } from '../../../hooks/use-screen.ts';
import { Button, recoverFocus, focusPassively, moveRovingFocus } from '../../../kit/controls/index.ts';
import type { Box } from '../../../geometry/plane.ts';
import { type State, useStore } from '../../../store/index.ts';
import { type StageAction, availableActionsFor, modelCheckQueriesFor } from './available-actions.ts';
import type { FaultGroup } from './barriers.ts';
import type { StageContent } from '../Scene.tsx';
import styles from './ContextActions.module.css';
import { type ActionButtonSize, placeActions } from './action-placement.ts';
import { runStageAction } from './ContextMenu.tsx';
import type { StageTarget, StageActionContext } from './targets.ts';
import { selectMessageDisplayMode, selectPausedTime } from '../network/use-messages.ts';
import { stageText } from '../text.ts';

export interface SelectionActionsProps extends Pick<StageContent, 'stageLayout' | 'selection'> {
  readonly context: StageActionContext;
  /** The network faults, whose Heal buttons have already been placed. */
  readonly faultGroups: readonly FaultGroup[];
  /** Called for an action that needs another argument. The prompt opens next to `button`. */
  readonly onPrompt: (target: StageTarget, button: HTMLElement, item: StageAction) => void;
  /** Receives the error message if a command is rejected. */
  readonly showError: (sentence: string) => void;
  /** Reports the toolbar's position, so that message labels can avoid it. */
  readonly onPlace: (box: Box | null) => void;
}

const isWide = (): boolean => window.innerWidth >= 900;

/** Other tools use the cluster view for drawing, so the buttons would be in the way. */
const selectIsSelectTool = (state: State): boolean => state.pointerTool === 'select';

/** During fast playback, a message's buttons would disappear before the pointer could reach them. */
const selectIsClickable = (state: State): boolean =>
  state.selection.kind !== 'message' || selectMessageDisplayMode(state) === 'clickableGlyphs';

/**
 * Buttons next to the selection for its common actions. In a narrow window or a crowded view, they are only in the
 * Inspect tab.
 */
export function SelectionActions(props: SelectionActionsProps) {
  const { selection, context } = props;
  const isWideWindow = useWindowValue(isWide, true);
  // An embed has no Inspect tab, so it shows the buttons at any width.
  const embedded = useStore((state) => state.embedded);
  const isClickable = useStore(selectIsClickable);
  const isSelectTool = useStore(selectIsSelectTool);
  const { kind } = selection;
  if (
    kind === 'none' ||
    kind === 'entry' ||
    kind === 'event' ||
    !(isWideWindow || embedded) ||
    !isClickable ||
    !isSelectTool
  )
    return null;
  // Commands without a keyboard shortcut are rarely needed, so leave them to the menu and the Inspect tab.
  const items = sortByLabelLength(availableActionsFor(selection, context)).filter(
    ({ id, shortcut, effect }) => (effect.kind === 'prompt' ? shortcut : findCommand(id)?.shortcut) !== '',
  );
  // The last buttons are dropped when space is short. Put Read last, because the main toolbar has it too.
  if (kind === 'server') items.sort((a, b) => Number(a.id === 'read') - Number(b.id === 'read'));
  if (!embedded) items.push(...modelCheckQueriesFor(selection));
  return (
    items.length > 0 && (
      <ActionButtons key={stageText.targetName(selection)} {...props} target={selection} items={items} />
    )
  );
}

/** Returns the selection's button in `KeyboardTargets`, which gives each selectable object a `data-thing` button. */
const selectedTarget = () => document.querySelector<HTMLElement>('[data-thing][data-selected]');

const NO_BUTTONS: readonly ActionButtonSize[] = [];
/** The width of a shortcut hint plus the gap before it, in pixels. It must match the style sheet. */
const SHORTCUT_WIDTH = 24;

function ActionButtons(
  props: SelectionActionsProps & { readonly target: StageTarget; readonly items: readonly StageAction[] },
) {
  const { stageLayout, faultGroups, context, target, items, onPrompt, showError, onPlace } = props;
  const toolbar = useRef<HTMLDivElement>(null);
  const [buttons, setButtons] = useState(NO_BUTTONS);
  const { messagesInFlight } = context;
  // The paused time is NaN during playback.
  const pausedMessages = Number.isNaN(useStore(selectPausedTime)) ? null : messagesInFlight;
  const [focusedId, setFocusedId] = useState('');
  /** The index of the last button pressed, and the ids of all buttons at that time. */
  const lastPress = useRef<{ readonly buttonIndex: number; readonly buttonIds: readonly string[] } | null>(null);
  const ids = items.map(({ id }) => id);
  const joinedIds = ids.join();
  const message = messagesInFlight.find(({ id }) => target.kind === 'message' && id === target.message);
  const placement = useMemo(() => {
    if (buttons.length === 0) return null;
    return placeActions(target, buttons, {
      stageLayout,
      message,
      pausedMessages,
      otherButtonBoxes: faultGroups.map(({ buttonBox }) => buttonBox),
    });
  }, [target, buttons, stageLayout, faultGroups, message, pausedMessages]);
  useEffect(() => {
    onPlace(placement);
    return () => onPlace(null);
  }, [onPlace, placement]);

  useLayoutEffect(() => {
    setButtons(
      [...toolbar.current!.querySelectorAll('button')].map((button) => {
        const hintWidth = button.querySelector('kbd') ? SHORTCUT_WIDTH : 0;
        // `data-caps` is set while the shortcut hints are shown.
        const visibleHintWidth = 'caps' in toolbar.current!.dataset ? hintWidth : 0;
        return { width: button.offsetWidth - visibleHintWidth, height: button.offsetHeight, hintWidth };
      }),
    );
  }, [joinedIds]);
  // If the pressed button has disappeared, focus its replacement, such as Restart after Crash. Otherwise, focus the
  // selection, so that the next key press doesn't trigger an unrelated action.
  useEffect(() => {
    const { buttonIndex, buttonIds } = lastPress.current ?? { buttonIndex: -1, buttonIds: [] };
    lastPress.current = null;
    if (buttonIndex < 0 || document.activeElement !== document.body) return;
    const replacementId = joinedIds.split(',')[buttonIndex];
    if (replacementId !== undefined && !buttonIds.includes(replacementId))
      toolbar.current?.querySelectorAll('button')[buttonIndex]?.focus();
    else focusPassively(selectedTarget());
  }, [joinedIds]);
  useEffect(() => () => void (lastPress.current && recoverFocus()), []);

  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    // `data-spare` marks the buttons that are hidden because they don't fit.
    if (moveRovingFocus(event, 'button:not([data-spare])', 'horizontal') || event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    selectedTarget()?.focus();
  };
  return (
    <div
      ref={toolbar}
      role="toolbar"
      aria-label={stageText.targetName(target)}
      data-control=""
      className={styles.actions}
      data-anchor={placement?.anchor}
      data-caps={placement?.showsHints ? '' : undefined}
      style={
        placement
          ? { left: placement.left, top: placement.top, width: placement.right - placement.left + 1 }
          : undefined
      }
      onKeyDown={onKeyDown}
    >
      {placement?.anchor === 'foot' && <b>{stageText.shortTargetName(target)}</b>}
      {items.map((item, i) => {
        const { id, label, shortcut, effect } = item;
        return (
          <Button
            key={id}
            data-spare={placement && i >= placement.visibleButtonCount ? '' : undefined}
            // Name the target, to distinguish this Pause button from the playback control.
            aria-label={`${label}, ${stageText.targetName(target)}`}
            aria-keyshortcuts={shortcut || undefined}
            tabIndex={id === (ids.includes(focusedId) ? focusedId : ids[0]) ? 0 : -1}
            onFocus={() => setFocusedId(id)}
            onClick={({ currentTarget }) => {
              lastPress.current = { buttonIndex: i, buttonIds: ids };
              if (effect.kind === 'prompt') onPrompt(target, currentTarget, item);
              else runStageAction(target, effect, showError);
            }}
          >
            {label}
            {/* Omit shortcuts with a modifier, which would be longer than the label. */}
            {shortcut.length === 1 && <kbd aria-hidden="true">{shortcut}</kbd>}
          </Button>
        );
      })}
    </div>
  );
}
