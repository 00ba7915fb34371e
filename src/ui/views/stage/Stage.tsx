import { useEffect, useMemo, useRef, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { selectClientsAreNumbered } from '../../components/clients/client-status.ts';
import { afterFirstPaint } from '../../components/loading/first-paint.ts';
import { useSize } from '../../hooks/use-size.ts';
import {
  type PlannedConfiguration,
  plannedConfiguration,
  toggleVoter,
} from '../../components/membership/planned-configuration.ts';
import { selectUsesExtensions } from '../../components/rules/OptionsChip.tsx';
import { onAnimationFrame, wakeAnimationLoop } from '../../kit/animation-loop.ts';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import { LazyMenu } from '../../kit/controls/lazy-popups.ts';
import type { Box, Point } from '../../geometry/plane.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { actions, useStore, type State } from '../../store/index.ts';
import { ScenarioStrip } from '../scenario/ScenarioStrip.tsx';
import { arrangeStage } from './layout/arrangement.ts';
import { RunCaption, selectHasNarratedScenario, SideCaptions } from './captions.tsx';
import { selectStageClients } from './network/Clients.tsx';
import type { StageAction } from './controls/available-actions.ts';
import { useLinkFaults } from './network/LinkFaults.tsx';
import { GroupCaptions } from './membership/group-outlines.tsx';
import { clusterForLabels, useServerGroups } from './membership/groups.ts';
import { createStageAnimator, useManualTimers } from './layout/animator.ts';
import { MessagePiles, useMessagePiles } from './network/MessagePiles.tsx';
import { Scene } from './Scene.tsx';
import { plannedChangeLabels } from './servers/membership-status.ts';
import styles from './Stage.module.css';
import { useThrottledRoles, useTimerRingLayout } from './servers/tokens.tsx';
import { useSnapshotNotes } from './servers/SnapshotTransfers.tsx';
import { LessonMarks } from './LessonMarks.tsx';
import { isSelected, runDefaultAction, type StageTarget, type StageActionContext } from './controls/targets.ts';
import { KeyboardTargets } from './controls/KeyboardTargets.tsx';
import { PartitionButton, StageToolbar } from './controls/StageToolbar.tsx';
import { useBlockedMessages } from './network/links.tsx';
import { useUnansweredRequests } from './servers/UnansweredRequests.tsx';
import { useServerPerspective } from './servers/use-server-perspective.ts';
import { useGestures } from './controls/use-gestures.ts';
import { selectAnimatesRoles, selectStagePace, selectPausedTime, useVisibleMessages } from './network/use-messages.ts';
import { stageText } from './text.ts';

/** Preloaded when the browser is idle, so that the card is ready when the user picks the Membership tool. */
const MembershipCard = lazyComponent(
  async () => (await import('./membership/MembershipCard.tsx')).MembershipCard,
  afterFirstPaint,
);
const ContextActions = lazyComponent(
  async () => (await import('./controls/ContextActions.tsx')).ContextActions,
  afterFirstPaint,
);
const ContextMenu = lazyComponent(
  async () => (await import('./controls/ContextMenu.tsx')).ContextMenu,
  afterFirstPaint,
);

/** The size to assume until the element has been measured. It matches a 1440 x 900 window. */
const DEFAULT_SIZE = { width: 1020, height: 520 };
const selectPlannedConfiguration = ({ members }: State) => plannedConfiguration(members);
const NO_GROUPS: readonly never[] = [];
const NO_MOVED_SERVERS: ReadonlyMap<number, Point> = new Map();
/** How long an error message is shown, in real milliseconds. */
const NOTICE_DURATION = 6000;
/** With this many servers or more, only the selected server's messages are drawn. */
const LARGE_CLUSTER = 26;

/**
 * Returns the servers that get a label in a cluster of 10 or more: the selected one, and any that isn't a plain
 * follower.
 */
const selectLabeledServers = ({ servers, size, selection }: State): readonly number[] =>
  servers.slice(1).flatMap(({ id, role, status, standing, clockRate }) => {
    // `standing` is the membership status, where 'none' is a non-member. `clockRate` is set for a drifting clock.
    const isNonVoter = standing === 'learner' || standing === 'none';
    const isNotable =
      role !== 'follower' ||
      status !== 'up' ||
      isNonVoter ||
      clockRate !== undefined ||
      isSelected({ kind: 'server', server: id }, selection);
    return size >= 10 && isNotable ? [id] : [];
  });

/** The cluster view, below the scenario's narration strip if there is one. */
export function StageWithScenario() {
  const hasNarration = useStore(selectHasNarratedScenario);
  return (
    <div className={styles.container}>
      {hasNarration && <ScenarioStrip />}
      <Stage />
    </div>
  );
}

/** The cluster view: servers, links, messages and clients, with the tools for injecting faults. */
export function Stage() {
  const root = useRef<HTMLElement>(null);
  const { width, height } = useSize(root, DEFAULT_SIZE);
  const clusterState = useStoreFields('servers', 'size', 'members', 'network', 'logs', 'unsafe');
  const { selection, tool, playing, presenting, embedded } = useStoreFields(
    'selection',
    'tool',
    'playing',
    'presenting',
    'embedded',
  );
  const groups = useServerGroups(clusterState);
  const cluster = useMemo(() => clusterForLabels(clusterState, groups), [clusterState, groups]);
  const labeledServers = useStore(useShallow(selectLabeledServers));
  const pausedTime = useStore(selectPausedTime);
  // How messages are drawn at the current speed. 'lines' and 'votes' are too fast for glyphs.
  const pace = useStore(selectStagePace);
  const allMessages = useVisibleMessages(pace);
  const blocked = useBlockedMessages();
  const unanswered = useUnansweredRequests();
  const perspective = useServerPerspective();
  const [animator] = useState(createStageAnimator);
  useManualTimers(animator);
  const { servers, size, network } = cluster;
  const [draggedServers, setDraggedServers] = useState({ size, places: NO_MOVED_SERVERS });
  const [menu, setMenu] = useState<{ target: StageTarget; at: Point; chosen?: StageAction | undefined } | null>(null);
  const [notice, setNotice] = useState({ sentence: '', tool });
  // Hide the error after a change of tool, because it would be confusing there.
  const error = notice.tool === tool ? notice.sentence : '';
  const showError = (sentence: string) => setNotice({ sentence, tool });

  const { cuts, sides } = network;
  const [draftConfiguration, setDraftConfiguration] = useState<PlannedConfiguration | null>(null);
  const isMembershipTool = tool === 'members';

  const draggedPositions = draggedServers.size === size ? draggedServers.places : NO_MOVED_SERVERS;
  // One chip shows that rules are turned off (`unsafe`), and another that protocol options are on.
  const chipCount = Number(cluster.unsafe.length > 0) + Number(useStore(selectUsesExtensions));
  // A client's first message can arrive in an animation frame before the store knows about the client.
  const clients = Math.max(useStore(selectStageClients), ...allMessages.map(({ client = 0 }) => client));
  const numbersClients = useStore(selectClientsAreNumbered);
  const baseArrangement = useMemo(
    () =>
      arrangeStage({
        width,
        height,
        size,
        cuts,
        sides,
        draggedPositions,
        groups: groups.map(({ servers }) => servers),
        // The first group is C_old during joint consensus.
        hasGroupCaptions: groups[0]?.look === 'old',
        labeledServers,
        chipCount,
        clients,
        numbersClients,
        presentation: presenting,
        hasPartitionButton: !embedded && !presenting && size > 1,
        isDrawing: tool !== 'select' && tool !== 'members',
        hasMembershipCard: tool === 'members',
      }),
    [
      width,
      height,
      size,
      cuts,
      sides,
      draggedPositions,
      groups,
      labeledServers,
      chipCount,
      clients,
      numbersClients,
      presenting,
      embedded,
      tool,
    ],
  );
  const inFlight = useMemo(() => {
    if (size < LARGE_CLUSTER) return allMessages;
    const selectedServer = selection.kind === 'server' ? selection.server : 0;
    return allMessages.filter(
      ({ id, from, to }) =>
        from === selectedServer || to === selectedServer || isSelected({ kind: 'message', message: id }, selection),
    );
  }, [allMessages, size, selection]);
  const roles = useThrottledRoles(servers, playing);
  const { linkFaults, arrangement: withFaults } = useLinkFaults(
    network,
    useTimerRingLayout(baseArrangement, servers, roles),
  );
  const { snapshots, arrangement: withSnapshots } = useSnapshotNotes(withFaults, cluster, selection);
  const { messages, arrangement, piles, onOpen } = useMessagePiles(inFlight, withSnapshots, selection);
  const context: StageActionContext = { ...cluster, messages };
  const [actionsBox, setActionsBox] = useState<Box | null>(null);
  const withActions = useMemo(
    () => (actionsBox ? { ...arrangement, occupiedBoxes: [...arrangement.occupiedBoxes, actionsBox] } : arrangement),
    [arrangement, actionsBox],
  );
  const currentPlan = useStore(selectPlannedConfiguration);
  const shownPerspective = useMemo(
    () =>
      draftConfiguration
        ? { ...perspective, diffLabels: plannedChangeLabels(currentPlan, draftConfiguration, size) }
        : perspective,
    [perspective, currentPlan, draftConfiguration, size],
  );
  const content = { arrangement, cluster, roles, messages, selection, perspective: shownPerspective, animator };

  useEffect(() => {
    if (notice.sentence === '') return;
    const timer = setTimeout(() => setNotice({ ...notice, sentence: '' }), NOTICE_DURATION);
    return () => clearTimeout(timer);
  }, [notice]);

  // Preload the menu and the membership card once the run is on the screen and the browser is idle.
  const hasRun = useStore((state) => state.run !== null);
  useEffect(
    () => (hasRun ? whenIdle(() => Promise.all([LazyMenu.preload(), MembershipCard.preload()])) : undefined),
    [hasRun],
  );
  useEffect(() => onAnimationFrame(() => animator.write()), [animator]);
  useEffect(wakeAnimationLoop, [playing, pausedTime, servers, messages]);

  const gestures = useGestures({
    ...content,
    onMove: (server, to) => setDraggedServers({ size, places: new Map(draggedPositions).set(server, to) }),
    onDefaultAction: (target, at) =>
      void runDefaultAction(target, context, { at, arrangement, playing }).then(showError),
    onResetPositions: () => setDraggedServers({ size, places: NO_MOVED_SERVERS }),
    onMenu: (target, at) => setMenu({ target, at }),
    onToggleMember: (server) => setDraftConfiguration(toggleVoter(draftConfiguration ?? currentPlan, server)),
    showError,
  });
  const openMenu = (target: StageTarget, element: HTMLElement, chosenAction?: StageAction) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    actions.select(target);
    setMenu({ target, at: { x: left + width * 0.8, y: top + height * 0.8 }, chosen: chosenAction });
  };

  // Phones and presentations have no toolbar or title.
  const bare = arrangement.compact || presenting;
  const instructions = stageText.instructions[tool];
  const note =
    error || instructions || (size >= LARGE_CLUSTER && selection.kind !== 'server' ? stageText.selectionOnly : '');
  const isBesideTools = instructions !== '' && !bare;
  return (
    <section
      ref={root}
      data-picture="stage"
      aria-label={stageText.stage}
      className={styles.stage}
      data-tool={tool}
      data-morphs={useStore(selectAnimatesRoles)}
      data-grows={useIsResizing(size) || undefined}
      {...gestures.handlers}
    >
      {useStore((state) => state.lesson !== null) && <LessonMarks {...content} />}
      <Scene
        {...content}
        arrangement={withActions}
        inFlight={inFlight}
        groups={perspective.viewAs === 0 ? groups : NO_GROUPS}
        blockedMessages={blocked}
        unansweredRequests={unanswered}
        snapshots={snapshots}
        linkFaults={linkFaults}
        showsGlyphs={pace !== 'lines' && pace !== 'votes'}
        lassoedServers={gestures.caught}
        linksToCut={gestures.crossed}
      />
      {gestures.drawing && (
        <svg className={styles.layer} aria-hidden="true">
          <polyline className={styles.gestureOutline} points={pointsOf(gestures.outline)} />
          <polyline className={styles.stroke} data-drawing={gestures.drawing} points={pointsOf(gestures.stroke)} />
        </svg>
      )}
      <RunCaption note={isBesideTools ? '' : note} isError={error !== ''} bare={bare} />
      {/* A single server can't know about partitions, so hide these captions when viewing as one. */}
      {perspective.viewAs === 0 && <SideCaptions arrangement={arrangement} cluster={cluster} />}
      {perspective.viewAs === 0 && <GroupCaptions arrangement={arrangement} cluster={cluster} />}
      <KeyboardTargets
        {...content}
        pace={pace}
        onMenu={openMenu}
        onEnter={(target) =>
          playing || target.kind !== 'message' ? null : void runDefaultAction(target, context).then(showError)
        }
      />
      <ContextActions
        arrangement={arrangement}
        selection={selection}
        context={context}
        linkFaults={linkFaults}
        onPrompt={openMenu}
        showError={showError}
        onPlace={setActionsBox}
      />
      <p className="visually-hidden">{stageText.inFlight(inFlight.length)}</p>
      <MessagePiles piles={piles} onOpen={onOpen} />
      {arrangement.button && <PartitionButton box={arrangement.button} />}
      {!bare && (
        <div className={styles.foot} data-control="">
          <StageToolbar note={isBesideTools ? note : ''} />
        </div>
      )}
      {isMembershipTool && (
        <MembershipCard draft={draftConfiguration} onDraftChange={setDraftConfiguration} bare={bare} />
      )}
      {menu && (
        <ContextMenu
          key={`${menu.at.x} ${menu.at.y}`}
          target={menu.target}
          context={context}
          at={menu.at}
          chosen={menu.chosen}
          onClose={() => setMenu(null)}
          showError={showError}
        />
      )}
    </section>
  );
}

/** How long the servers animate to their new positions after the cluster size changes, in real milliseconds. */
const RESIZE_DURATION = 700;

/** Whether the number of servers has just changed. */
function useIsResizing(size: number): boolean {
  const [settledSize, setSettledSize] = useState(size);
  useEffect(() => {
    const timer = setTimeout(() => setSettledSize(size), settledSize === 0 ? 0 : RESIZE_DURATION);
    return () => clearTimeout(timer);
  }, [size, settledSize]);
  return settledSize !== 0 && settledSize !== size;
}

const pointsOf = (line: readonly Point[]): string => line.map(({ x, y }) => `${x},${y}`).join(' ');

function whenIdle(load: () => Promise<unknown>): () => void {
  const fetch = () => void load().catch(() => undefined);
  if (typeof requestIdleCallback === 'undefined') {
    const timer = setTimeout(fetch, 2000);
    return () => clearTimeout(timer);
  }
  const idleCallbackId = requestIdleCallback(fetch);
  return () => cancelIdleCallback(idleCallbackId);
}
