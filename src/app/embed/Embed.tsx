import { useEffect, useLayoutEffect, useState } from 'react';
import { TermBullet } from '../../design/glyphs/index.ts';
import { actions, useStore, type State } from '../../store/index.ts';
import { firstPicture } from '../../components/firstPicture.ts';
import { Stage } from '../../views/stage/Stage.tsx';
import { Frame, type Regions } from '../Frame.tsx';
import { acting, keysBut, type Key } from '../keys.ts';
import { words as page } from '../words.ts';
import { readAttributes, type Attributes } from './attributes.ts';
import styles from './Embed.module.css';
import { EmbedLogs } from './EmbedLogs.tsx';
import { EmbedTransport } from './EmbedTransport.tsx';
import { beginSpan, isOver, togglePlay } from './span.ts';
import { embedWords as words } from './words.ts';
import { SpaceTime } from '../../views/spacetime/SpaceTime.tsx';
import { Operation } from '../../views/dialogs/Operation.tsx';

const selectLinked = ({ dock, phoneView }: State): View =>
  dock === 'spaceTime' ? 'space-time' : phoneView === 'logs' ? 'logs' : 'stage';

type View = NonNullable<Attributes['view']>;

function show(view: View): void {
  actions.setDock(view === 'space-time' ? 'spaceTime' : 'timeline');
  actions.setPhoneView(view === 'logs' ? 'logs' : 'stage');
}

const pictures: Readonly<Record<View, Regions>> = {
  stage: { stage: <Stage />, logs: <EmbedLogs termsOnly /> },
  logs: { whole: <EmbedLogs termsOnly={false} /> },
  'space-time': { whole: <SpaceTime bare /> },
};

const closeDialog = () => actions.openDialog('none');

/** A compact picture within somebody else's page: it plays, it can be broken, and it opens as the whole page. */
export function Embed() {
  const [{ attributes, problems }] = useState(() => readAttributes(window.location.search));
  const [play] = useState(() => () => togglePlay(attributes));
  const [keys] = useState(() => embedKeys(play));
  const loading = useStore((state) => state.phase === 'loading');
  const linked = useStore(selectLinked);
  const asking = useStore(({ dialog }) => dialog === 'write' || dialog === 'read');
  const [asked, setAsked] = useState(attributes.view);
  const view = asked ?? linked;

  useLayoutEffect(() => {
    if (attributes.theme !== null) actions.setTheme(attributes.theme);
  }, [attributes]);
  useEffect(() => beginSpan(attributes), [attributes]);
  useEffect(() => {
    // What the link says comes first; from then on it is the reader's to change.
    void firstPicture().then(() => {
      if (attributes.view !== null) show(attributes.view);
      setAsked(null);
    });
  }, [attributes]);
  useEffect(() => problems.forEach((problem) => actions.say(problem)), [problems]);

  return (
    <>
      <Frame
        kind="embed"
        className={styles.embed}
        headline={<EmbedHeadline />}
        main={loading ? {} : pictures[view]}
        beside={{ transport: <EmbedTransport onPlay={play} /> }}
        keys={keys}
        passing
        data-view={view}
      />
      {/* What a client writes or reads is the one thing that an act must ask for. */}
      {asking && <Operation onClose={closeDialog} />}
    </>
  );
}

/** The one sentence that is always true, and what the picture is called. */
function EmbedHeadline() {
  const { term, text, broken } = useStore((state) => state.headline);
  const title = useStore(({ scenario }) => scenario?.title ?? '');
  useEffect(() => {
    document.title = title || words.untitled;
  }, [title]);
  return (
    <header className={styles.headline} data-broken={broken || undefined}>
      <TermBullet term={term} size={34} label={`term ${term}`} />
      <h1 title={text}>{text || page.loading}</h1>
      {title !== '' && <p title={title}>{title}</p>}
    </header>
  );
}

/** Keys of an embed: those of time, of what is selected and of faults. It has no panel, and no pages to open. */
const others = keysBut(
  ['togglePlay', 'goTo', 'runUntil', 'bookmark', 'bookmarks', 'card'],
  ['spaceTime', 'say', 'escape'],
).map(
  // Nobody chooses here what happens next, so beyond the end of a run by hand there is nothing.
  acting(['step', 'nextKey', 'nextArrival', 'forth'], (pressed, goOn) =>
    isOver(pressed.state) ? pressed.enter({ kind: 'said', text: words.over }) : goOn(pressed),
  ),
);

/** `play` is the embed's own: it plays a span. */
const embedKeys = (play: () => void): readonly Key[] => [
  { chords: ['Space'], group: 'time', does: 'togglePlay', run: play },
  ...others,
];
