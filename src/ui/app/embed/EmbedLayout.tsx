import { useEffect, useLayoutEffect, useState } from 'react';
import { TermBullet } from '../../kit/glyphs/index.ts';
import { actions, useStore, type State } from '../../store/index.ts';
import { afterFirstPaint } from '../../components/loading/first-paint.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { Stage } from '../../views/stage/Stage.tsx';
import { Frame, type FrameRegions } from '../frame/Frame.tsx';
import { overrideShortcut, shortcutsExcept, type Shortcut } from '../keyboard/shortcuts.ts';
import { appText } from '../text.ts';
import { readEmbedAttributes, type EmbedAttributes } from './attributes.ts';
import styles from './EmbedLayout.module.css';
import { EmbedLogs } from './EmbedLogs.tsx';
import { EmbedTransport } from './EmbedTransport.tsx';
import { startEmbedPlayback, isPlaybackOver, toggleEmbedPlayback } from './playback.ts';
import { embedText } from './text.ts';
import { SpaceTime } from '../../views/spacetime/SpaceTime.tsx';
import { OperationDialog } from '../../views/dialogs/OperationDialog.tsx';

const selectViewFromLink = ({ historyView, singleView }: State): View =>
  historyView === 'spaceTime' ? 'space-time' : singleView === 'logs' ? 'logs' : 'cluster';

type View = NonNullable<EmbedAttributes['view']>;

function showView(view: View): void {
  actions.setHistoryView(view === 'space-time' ? 'spaceTime' : 'timeline');
  actions.setSingleView(view === 'logs' ? 'logs' : 'cluster');
}

// `whole` is a region that fills the main area. In the layout, `transport` is the playback controls.
const regionsByView: Readonly<Record<View, FrameRegions>> = {
  cluster: { stage: <Stage />, logs: <EmbedLogs termsOnly /> },
  logs: { whole: <EmbedLogs termsOnly={false} /> },
  'space-time': { whole: <SpaceTime isEmbedded /> },
};

const closeDialog = () => actions.openDialog('none');

/** The compact layout for embedding in another page. Users can play the run, inject faults and open the full app. */
export function EmbedLayout() {
  const [{ attributes, problems }] = useState(() => readEmbedAttributes(window.location.search));
  const [play] = useState(() => () => toggleEmbedPlayback(attributes));
  const [shortcuts] = useState(() => createEmbedShortcuts(play));
  const loading = useStore((state) => state.phase === 'loading');
  const viewFromLink = useStore(selectViewFromLink);
  const hasOperationDialog = useStore(({ dialog }) => dialog === 'write' || dialog === 'read');
  const [requestedView, setRequestedView] = useState(attributes.view);
  const view = requestedView ?? viewFromLink;

  useLayoutEffect(() => {
    if (attributes.theme !== null) actions.setTheme(attributes.theme);
  }, [attributes]);
  useEffect(() => startEmbedPlayback(attributes), [attributes]);
  useEffect(() => {
    // Apply the `view` parameter after the link has set its own view. From then on, the user can change the view.
    void afterFirstPaint().then(() => {
      if (attributes.view !== null) showView(attributes.view);
      setRequestedView(null);
    });
  }, [attributes]);
  useEffect(() => problems.forEach((problem) => actions.showNotice(problem)), [problems]);

  return (
    <>
      <Frame
        kind="embed"
        className={styles.embed}
        headline={<EmbedHeadline />}
        main={loading ? {} : regionsByView[view]}
        outsideMain={{ transport: <EmbedTransport onPlay={play} /> }}
        shortcuts={shortcuts}
        autoDismiss
        data-view={view}
      />
      {/* Client writes and reads are the only actions in an embed that need a dialog. */}
      {hasOperationDialog && <OperationDialog onClose={closeDialog} />}
    </>
  );
}

/** The headline that describes the current state, and the run's title. */
function EmbedHeadline() {
  const { term, text, isViolation } = useStore((state) => state.headline);
  const title = useStore(({ scenario }) => scenario?.title ?? '');
  useEffect(() => {
    document.title = title || embedText.untitled;
  }, [title]);
  return (
    <header className={styles.headline} data-broken={isViolation || undefined}>
      <TermBullet term={term} size={34} label={`term ${term}`} />
      <h1>
        <SubscriptText text={text || appText.loading} />
      </h1>
      {title !== '' && (
        <p>
          <SubscriptText text={title} />
        </p>
      )}
    </header>
  );
}

/** The playback, selection and fault shortcuts. An embed has no side panel and no other pages to open. */
const sharedShortcuts = shortcutsExcept(
  ['togglePlay', 'goTo', 'runUntil', 'bookmark', 'bookmarks', 'inspectSelection'],
  // The first list is excluded. This second list has the only page-level shortcuts that are kept.
  ['spaceTime', 'announce', 'escape'],
).map(
  // An embed offers no choice of the next event, so a run with the manual clock can't go past its last event.
  overrideShortcut(['step', 'nextKeyEvent', 'nextArrival', 'nudgeForward'], (context, runOriginal) =>
    isPlaybackOver(context.state)
      ? context.enterMode({ kind: 'status', text: embedText.endOfRun })
      : runOriginal(context),
  ),
);

/** An embed has its own `play`, which respects the `from` and `to` parameters. */
const createEmbedShortcuts = (play: () => void): readonly Shortcut[] => [
  { chords: ['Space'], group: 'time', action: 'togglePlay', run: play },
  ...sharedShortcuts,
];
