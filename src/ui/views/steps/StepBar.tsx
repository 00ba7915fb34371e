import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { StepInput } from '../../../sim/steps/definitions.ts';
import { BarButton } from '../../components/commands/BarButton.tsx';
import { selectHasLinkFault } from '../../components/commands/command-state.ts';
import { HealButton } from '../../components/commands/HealButton.tsx';
import { ToolButton } from '../../components/commands/MainActions.tsx';
import { ModeSwitch } from '../../components/commands/ModeSwitch.tsx';
import { mainActionText, toolText } from '../../components/commands/text.ts';
import { ToolPrompt } from '../../components/commands/ToolPrompt.tsx';
import { ACTION_LOOKS } from '../../components/stage/card-parts.ts';
import type { ActionMenuItem } from '../../components/ui-actions/menu-item.ts';
import { useIsNarrowWindow } from '../../hooks/use-screen.ts';
import { useSize } from '../../hooks/use-size.ts';
import { Button, icons, recoverFocus } from '../../kit/controls/index.ts';
import { LazyMenu } from '../../kit/controls/lazy-popups.ts';
import type { ViewportPoint } from '../../kit/controls/use-point-anchor.ts';
import { actions, useStore } from '../../store/index.ts';
import { useStepItems } from '../step-list/items.ts';
import { barMenuItems } from './bar-menu.ts';
import styles from './steps.module.css';
import { stepsText } from './text.ts';
import type { VoterChoice } from './use-voter-choice.ts';

interface Props {
  readonly choice: VoterChoice | null;
  /** Set where the Steps list is a bottom sheet. */
  readonly onShowSteps?: (() => void) | undefined;
}

/** In a narrower bar, each icon is above its label. */
const MIN_WIDTH_FOR_WIDE_BUTTONS = 980;

/** The steps that concern the whole cluster. While the user chooses servers, it has the buttons that end the choice. */
export function StepBar({ choice, onShowSteps }: Props): ReactNode {
  const tool = useStore((state) => state.pointerTool);
  const bar = useRef<HTMLElement>(null);
  const isStacked = useSize(bar, { width: Infinity, height: 0 }).width < MIN_WIDTH_FOR_WIDE_BUTTONS;
  const isChoosing = choice !== null;
  // The button that starts or ends a choice disappears.
  useEffect(() => {
    if (!isChoosing) return undefined;
    recoverFocus();
    return recoverFocus;
  }, [isChoosing]);
  return (
    <section
      ref={bar}
      data-stacked={isStacked || undefined}
      id="playback"
      tabIndex={-1}
      className={styles.bar}
      aria-label={stepsText.bar}
    >
      {choice ? (
        <>
          <p role="status">{stepsText.askPrompt}</p>
          <Button variant="quiet" onClick={() => choice.finish('cancel')}>
            {toolText.cancel}
          </Button>
          <Button onClick={() => choice.finish('stop')}>{stepsText.stopAsCandidate}</Button>
          <Button variant="primary" onClick={() => choice.finish('askEveryone')}>
            {stepsText.askEveryone}
          </Button>
        </>
      ) : tool !== 'select' ? (
        <ToolPrompt tool={tool} />
      ) : (
        <ClusterSteps onShowSteps={onShowSteps} />
      )}
    </section>
  );
}

function ClusterSteps({ onShowSteps }: Pick<Props, 'onShowSteps'>): ReactNode {
  const isPhone = useIsNarrowWindow();
  const hasLeader = useStore(({ servers }) =>
    servers.some((server) => server?.role === 'leader' && server.status === 'up'),
  );
  const hasFaults = useStore(selectHasLinkFault);
  const hasPeers = useStore((state) => state.serverCount > 1);
  const stepCount = useStepItems().items.length;
  const [menu, setMenu] = useState<{
    readonly items: readonly ActionMenuItem[];
    readonly position: ViewportPoint;
  } | null>(null);
  const take = (step: StepInput) => ({ onClick: () => void actions.takeStep(step) });
  // Pressing one of these without a leader says why nothing happens.
  const leaderProps = hasLeader ? {} : { 'aria-disabled': true, tooltip: stepsText.noLeader };
  return (
    <>
      {!isPhone && <ModeSwitch />}
      <ToolButton tool="crash" />
      {hasPeers && <ToolButton tool="cut" />}
      <BarButton {...leaderProps} Icon={ACTION_LOOKS.write.Icon} {...take({ name: 'write', args: {} })}>
        {mainActionText.write}
      </BarButton>
      {hasPeers && !(hasFaults && isPhone) && <ToolButton tool="partition" />}
      {isPhone && <HealButton />}
      <BarButton {...leaderProps} Icon={ACTION_LOOKS.replicate.Icon} {...take({ name: 'replicate', args: { to: [] } })}>
        {stepsText.replicate}
      </BarButton>
      {!isPhone && (
        <BarButton Icon={icons.Play} tooltip={stepsText.letItRunHelp} {...take({ name: 'run', args: {} })}>
          {stepsText.letItRun}
        </BarButton>
      )}
      <BarButton
        Icon={icons.Dots}
        aria-label={stepsText.moreSteps}
        aria-haspopup="menu"
        aria-expanded={menu !== null}
        onClick={({ currentTarget }) => {
          const { left, top } = currentTarget.getBoundingClientRect();
          setMenu({
            items: barMenuItems(useStore.getState(), isPhone),
            position: { x: left, y: top - 4, opensUpward: true },
          });
        }}
      >
        {mainActionText.more}
      </BarButton>
      {!isPhone && <HealButton />}
      {onShowSteps && (
        <BarButton Icon={icons.List} onClick={onShowSteps}>
          {stepsText.stepCount(stepCount)}
        </BarButton>
      )}
      {menu && (
        <LazyMenu
          label={stepsText.moreSteps}
          {...menu}
          onChoose={(id) => {
            setMenu(null);
            menu.items.find((item) => item.id === id)?.onSelect();
          }}
          onClose={() => setMenu(null)}
        />
      )}
    </>
  );
}
