import { useEffect, useLayoutEffect, useState } from 'react';
import { TermBullet } from '../../kit/glyphs/index.ts';
import { actions, useStore, type State } from '../../store/index.ts';
import { afterFirstPaint } from '../../components/loading/first-paint.ts';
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

const selectLinked = ({ dock, phoneView }: State): View =>
  dock === 'spaceTime' ? 'space-time' : phoneView === 'logs' ? 'logs' : 'cluster';

type View = NonNullable<EmbedAttributes['view']>;

function show(view: View): void {
  actions.setDock(view === 'space-time' ? 'spaceTime' : 'timeline');
  actions.setPhoneView(view === 'logs' ? 'logs' : 'stage');
}

const visibleViews: Readonly<Record<View, FrameRegions>> = {
  cluster: { stage: <Stage />, logs: <EmbedLogs termsOnly /> },
  logs: { whole: <EmbedLogs termsOnly={false} /> },
  'space-time': { whole: <SpaceTime bare /> },
};

const closeDialog = () => actions.openDialog('none');

/** A compact picture within somebody else's page: it plays, it can be broken, and it opens as the whole page. */
export function EmbedLayout() {
  const [{ attributes, problems }] = useState(() => readEmbedAttributes(window.location.search));
  const [play] = useState(() => () => toggleEmbedPlayback(attributes));
  const [keys] = useState(() => embedKeys(play));
  const loading = useStore((state) => state.phase === 'loading');
  const linked = useStore(selectLinked);
  const asking = useStore(({ dialog }) => dialog === 'write' || dialog === 'read');
  const [asked, setAsked] = useState(attributes.view);
  const view = asked ?? linked;

  useLayoutEffect(() => {
    if (attributes.theme !== null) actions.setTheme(attributes.theme);
  }, [attributes]);
  useEffect(() => startEmbedPlayback(attributes), [attributes]);
  useEffect(() => {
    // What the link says comes first; from then on it is the reader's to change.
    void afterFirstPaint().then(() => {
      if (attributes.view !== null) show(attributes.view);
      setAsked(null);
    });
  }, [attributes]);
  useEffect(() => problems.forEach((problem) => actions.showNotice(problem)), [problems]);

  return (
    <>
      <Frame
        kind="embed"
        className={styles.embed}
        headline={<EmbedHeadline />}
        main={loading ? {} : visibleViews[view]}
        beside={{ transport: <EmbedTransport onPlay={play} /> }}
        keys={keys}
        passing
        data-view={view}
      />
      {/* What a client writes or reads is the one thing that an act must ask for. */}
      {asking && <OperationDialog onClose={closeDialog} />}
    </>
  );
}

/** The one sentence that is always true, and what the picture is called. */
function EmbedHeadline() {
  const { term, text, broken } = useStore((state) => state.headline);
  const title = useStore(({ scenario }) => scenario?.title ?? '');
  useEffect(() => {
    document.title = title || embedText.untitled;
  }, [title]);
  return (
    <header className={styles.headline} data-broken={broken || undefined}>
      <TermBullet term={term} size={34} label={`term ${term}`} />
      <h1 title={text}>{text || appText.loading}</h1>
      {title !== '' && <p title={title}>{title}</p>}
    </header>
  );
}

/** Keys of an embed: those of time, of what is selected and of faults. It has no panel, and no pages to open. */
const others = shortcutsExcept(
  ['togglePlay', 'goTo', 'runUntil', 'bookmark', 'bookmarks', 'card'],
  ['spaceTime', 'say', 'escape'],
).map(
  // Nobody chooses here what happens next, so beyond the end of a run by hand there is nothing.
  overrideShortcut(['step', 'nextKey', 'nextArrival', 'forth'], (pressed, goOn) =>
    isPlaybackOver(pressed.state) ? pressed.enter({ kind: 'said', text: embedText.over }) : goOn(pressed),
  ),
);

/** `play` is the embed's own: it plays a span. */
const embedKeys = (play: () => void): readonly Shortcut[] => [
  { chords: ['Space'], group: 'time', does: 'togglePlay', run: play },
  ...others,
];
