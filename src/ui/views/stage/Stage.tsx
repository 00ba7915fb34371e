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

/** Fetched as soon as there is time, so that the tool has its card when it is taken. */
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

/** The stage on a desk of 1440 x 900: what is drawn before the box has been measured. */
const UNMEASURED = { width: 1020, height: 520 };
const selectPlanned = ({ members }: State) => plannedConfiguration(members);
const NO_GROUPS: readonly never[] = [];
const NOBODY_MOVED: ReadonlyMap<number, Point> = new Map();
/** Wall milliseconds for which a refusal is told. */
const NOTICE_DURATION = 6000;
/** From so many servers on, messages are drawn for the selection only. */
const BIG = 26;

/** From 10 servers on only those have words of which there is something to say. */
const selectLabelled = ({ servers, size, selection }: State): readonly number[] =>
  servers.slice(1).flatMap(({ id, role, status, standing, clockRate }) => {
    const isApart = standing === 'learner' || standing === 'none';
    const tells =
      role !== 'follower' ||
      status !== 'up' ||
      isApart ||
      clockRate !== undefined ||
      isSelected({ kind: 'server', server: id }, selection);
    return size >= 10 && tells ? [id] : [];
  });

/** The stage, and above it what the scenario that runs has to say: its place is kept, and it covers nothing. */
export function StageWithScenario() {
  const told = useStore(selectHasNarratedScenario);
  return (
    <div className={styles.whole}>
      {told && <ScenarioStrip />}
      <Stage />
    </div>
  );
}

/** The cluster: who is what, who talks to whom, what is broken; and the place where one breaks it. */
export function Stage() {
  const root = useRef<HTMLElement>(null);
  const { width, height } = useSize(root, UNMEASURED);
  const situation = useStoreFields('servers', 'size', 'members', 'network', 'logs', 'unsafe');
  const { selection, tool, playing, presenting, embedded } = useStoreFields(
    'selection',
    'tool',
    'playing',
    'presenting',
    'embedded',
  );
  const groups = useServerGroups(situation);
  const cluster = useMemo(() => clusterForLabels(situation, groups), [situation, groups]);
  const labelled = useStore(useShallow(selectLabelled));
  const rest = useStore(selectPausedTime);
  const pace = useStore(selectStagePace);
  const flying = useVisibleMessages(pace);
  const blocked = useBlockedMessages();
  const unanswered = useUnansweredRequests();
  const eyes = useServerPerspective();
  const [movers] = useState(createStageAnimator);
  useManualTimers(movers);
  const { servers, size, network } = cluster;
  const [moved, setMoved] = useState({ size, places: NOBODY_MOVED });
  const [menu, setMenu] = useState<{ thing: StageTarget; at: Point; chosen?: StageAction | undefined } | null>(null);
  const [said, setSaid] = useState({ sentence: '', tool });
  // With another tool in hand it would puzzle.
  const refusal = said.tool === tool ? said.sentence : '';
  const say = (sentence: string) => setSaid({ sentence, tool });

  const { cuts, sides } = network;
  const [wanted, setWanted] = useState<PlannedConfiguration | null>(null);
  const changes = tool === 'members';

  const places = moved.size === size ? moved.places : NOBODY_MOVED;
  const chips = Number(cluster.unsafe.length > 0) + Number(useStore(selectUsesExtensions));
  // A client's first message may be seen a little before the state tells of it.
  const clients = Math.max(useStore(selectStageClients), ...flying.map(({ client = 0 }) => client));
  const numbered = useStore(selectClientsAreNumbered);
  const arranged = useMemo(
    () =>
      arrangeStage({
        width,
        height,
        size,
        cuts,
        sides,
        moved: places,
        groups: groups.map(({ servers }) => servers),
        counted: groups[0]?.look === 'old',
        labelled,
        chips,
        clients,
        numbered,
        presentation: presenting,
        hasButton: !embedded && !presenting && size > 1,
        drawing: tool !== 'select' && tool !== 'members',
        hasCard: tool === 'members',
      }),
    [width, height, size, cuts, sides, places, groups, labelled, chips, clients, numbered, presenting, embedded, tool],
  );
  const inFlight = useMemo(() => {
    if (size < BIG) return flying;
    const chosen = selection.kind === 'server' ? selection.server : 0;
    return flying.filter(
      ({ id, from, to }) => from === chosen || to === chosen || isSelected({ kind: 'message', message: id }, selection),
    );
  }, [flying, size, selection]);
  const roles = useThrottledRoles(servers, playing);
  const { flaws, arrangement: flawed } = useLinkFaults(network, useTimerRingLayout(arranged, servers, roles));
  const { snapshots, arrangement: noted } = useSnapshotNotes(flawed, cluster, selection);
  const { messages, arrangement, piles, onOpen } = useMessagePiles(inFlight, noted, selection);
  const world: StageActionContext = { ...cluster, messages };
  const [acts, setActs] = useState<Box | null>(null);
  const withActs = useMemo(
    () => (acts ? { ...arrangement, texts: [...arrangement.texts, acts] } : arrangement),
    [arrangement, acts],
  );
  const planned = useStore(selectPlanned);
  const seen = useMemo(
    () => (wanted ? { ...eyes, elsewhere: plannedChangeLabels(planned, wanted, size) } : eyes),
    [eyes, planned, wanted, size],
  );
  const picture = { arrangement, cluster, roles, messages, selection, eyes: seen, movers };

  useEffect(() => {
    if (said.sentence === '') return;
    const timer = setTimeout(() => setSaid({ ...said, sentence: '' }), NOTICE_DURATION);
    return () => clearTimeout(timer);
  }, [said]);

  // When the cluster stands there and nothing else is to do.
  const started = useStore((state) => state.run !== null);
  useEffect(
    () => (started ? whenIdle(() => Promise.all([LazyMenu.preload(), MembershipCard.preload()])) : undefined),
    [started],
  );
  useEffect(() => onAnimationFrame(() => movers.write()), [movers]);
  useEffect(wakeAnimationLoop, [playing, rest, servers, messages]);

  const gestures = useGestures({
    ...picture,
    onMove: (server, to) => setMoved({ size, places: new Map(places).set(server, to) }),
    onAct: (thing, at) => void runDefaultAction(thing, world, { at, arrangement, playing }).then(say),
    onFit: () => setMoved({ size, places: NOBODY_MOVED }),
    onMenu: (thing, at) => setMenu({ thing, at }),
    onTurn: (server) => setWanted(toggleVoter(wanted ?? planned, server)),
    say,
  });
  const openMenu = (thing: StageTarget, element: HTMLElement, chosen?: StageAction) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    actions.select(thing);
    setMenu({ thing, at: { x: left + width * 0.8, y: top + height * 0.8 }, chosen });
  };

  const bare = arrangement.compact || presenting;
  const how = stageText.how[tool];
  const note = refusal || how || (size >= BIG && selection.kind !== 'server' ? stageText.selectionOnly : '');
  const isBesideTools = how !== '' && !bare;
  return (
    <section
      ref={root}
      data-picture="stage"
      aria-label={stageText.stage}
      className={styles.stage}
      data-tool={tool}
      data-morphs={useStore(selectAnimatesRoles)}
      data-grows={useGrows(size) || undefined}
      {...gestures.handlers}
    >
      {useStore((state) => state.lesson !== null) && <LessonMarks {...picture} />}
      <Scene
        {...picture}
        arrangement={withActs}
        inFlight={inFlight}
        groups={eyes.viewAs === 0 ? groups : NO_GROUPS}
        blocked={blocked}
        unanswered={unanswered}
        snapshots={snapshots}
        flaws={flaws}
        glyphs={pace !== 'lines' && pace !== 'votes'}
        caught={gestures.caught}
        crossed={gestures.crossed}
      />
      {gestures.drawing && (
        <svg className={styles.layer} aria-hidden="true">
          <polyline className={styles.meant} points={pointsOf(gestures.outline)} />
          <polyline className={styles.stroke} data-drawing={gestures.drawing} points={pointsOf(gestures.stroke)} />
        </svg>
      )}
      <RunCaption note={isBesideTools ? '' : note} refuses={refusal !== ''} bare={bare} />
      {/* What a side can do nobody inside can know. */}
      {eyes.viewAs === 0 && <SideCaptions arrangement={arrangement} cluster={cluster} />}
      {eyes.viewAs === 0 && <GroupCaptions arrangement={arrangement} cluster={cluster} />}
      <KeyboardTargets
        {...picture}
        pace={pace}
        onMenu={openMenu}
        onEnter={(thing) =>
          playing || thing.kind !== 'message' ? null : void runDefaultAction(thing, world).then(say)
        }
      />
      <ContextActions
        arrangement={arrangement}
        selection={selection}
        world={world}
        flaws={flaws}
        onAsk={openMenu}
        say={say}
        onPlace={setActs}
      />
      <p className="visually-hidden">{stageText.inFlight(inFlight.length)}</p>
      <MessagePiles piles={piles} onOpen={onOpen} />
      {arrangement.button && <PartitionButton box={arrangement.button} />}
      {!bare && (
        <div className={styles.foot} data-control="">
          <StageToolbar note={isBesideTools ? note : ''} />
        </div>
      )}
      {changes && <MembershipCard wanted={wanted} onWant={setWanted} bare={bare} />}
      {menu && (
        <ContextMenu
          key={`${menu.at.x} ${menu.at.y}`}
          thing={menu.thing}
          world={world}
          at={menu.at}
          chosen={menu.chosen}
          onClose={() => setMenu(null)}
          say={say}
        />
      )}
    </section>
  );
}

/** Wall milliseconds in which everybody makes room for who comes, or closes the gap. */
const GROWS_FOR = 700;

/** The number of servers has just changed. */
function useGrows(size: number): boolean {
  const [settled, setSettled] = useState(size);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(size), settled === 0 ? 0 : GROWS_FOR);
    return () => clearTimeout(timer);
  }, [size, settled]);
  return settled !== 0 && settled !== size;
}

const pointsOf = (line: readonly Point[]): string => line.map(({ x, y }) => `${x},${y}`).join(' ');

function whenIdle(load: () => Promise<unknown>): () => void {
  const fetch = () => void load().catch(() => undefined);
  if (typeof requestIdleCallback === 'undefined') {
    const timer = setTimeout(fetch, 2000);
    return () => clearTimeout(timer);
  }
  const idle = requestIdleCallback(fetch);
  return () => cancelIdleCallback(idle);
}
