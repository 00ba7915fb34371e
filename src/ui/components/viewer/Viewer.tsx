/** The one frame for a text, a picture and Next. It reads no state, and its layout depends only on its own box. */
import { createContext, type ReactNode, use, useEffect, useRef } from 'react';
import { Button, cx, focusAsIfClicked, icons, isFocusLost } from '#ui/kit/controls/index.ts';
import { viewerText } from './text.ts';
import { useHasMoreBelow } from './use-has-more-below.ts';
import styles from './Viewer.module.css';

export interface ViewerButton {
  readonly label: string;
  /** A longer name for screen readers and the tooltip, which contains the label. */
  readonly name?: string;
  /** The tooltip of a button that is unavailable. */
  readonly whyUnavailable?: string;
  /** Null while the button is unavailable. */
  readonly run: (() => void) | null;
}

/** How much of a narrow viewer's height the text gets. The picture has the rest, whatever the text's length. */
export type TextRoom = 'line' | 'caption' | 'task' | 'paragraph' | 'question';

export interface ViewerProps {
  readonly headline: ReactNode;
  readonly tone?: 'success' | 'violation' | undefined;
  /** A small line above the headline. */
  readonly notice?: ReactNode;
  readonly children: ReactNode;
  /** The text scrolls back to its start when this changes. */
  readonly textKey: string;
  readonly textRoom: TextRoom;
  /** Without a picture, the text has the whole box. */
  readonly picture?: ReactNode;
  /** Puts a short text above the picture, which then has the whole width. */
  readonly hasTextAbove?: boolean;
  /** The position, at the start of the bar. */
  readonly place?: ReactNode;
  /** Buttons that only some steps have. They never move the last three. */
  readonly tools?: ReactNode;
  /** It is urgent when nothing else can lead to the goal. */
  readonly replay: ViewerButton & { readonly isUrgent?: boolean };
  readonly back: Omit<ViewerButton, 'label'>;
  /** A quiet button is a way out, and not what the user should do next. */
  readonly next: ViewerButton & { readonly isQuiet?: boolean };
  /** Whether the focus starts on the headline even though Next is available, because the text has controls. */
  readonly startsOnHeadline?: boolean;
  /** A preview leaves the focus, the ids and the main heading to the page below it. */
  readonly isPreview?: boolean;
}

/** Names the lesson or the story above the headline, where there is no title bar. */
export const ViewerTitleContext = createContext<ReactNode>(null);

const REPLAY_ICONS: Readonly<Record<string, ReactNode>> = {
  [viewerText.replay]: <icons.Restart />,
  [viewerText.pause]: <icons.Pause />,
  [viewerText.play]: <icons.Play />,
  [viewerText.undo]: <icons.Undo />,
};

export function Viewer(props: ViewerProps): ReactNode {
  const { headline, tone, notice, children, textKey, textRoom, picture, place, tools, isPreview = false } = props;
  const { replay, back, next, startsOnHeadline = false } = props;
  const title = use(ViewerTitleContext);
  const text = useRef<HTMLDivElement>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  const nextButton = useRef<HTMLButtonElement>(null);
  const hasMoreBelow = useHasMoreBelow(text);
  const leadsOn = next.run !== null && !next.isQuiet;
  useEffect(() => void text.current!.scrollTo(0, 0), [textKey]);
  // A question or a task takes the focus from Next, so that Tab reaches its controls and a second Enter can't skip it.
  useEffect(() => {
    // An embed must not take the focus from the page around it.
    if (isPreview || !document.hasFocus()) return;
    if (isFocusLost() || (!leadsOn && document.activeElement === nextButton.current))
      focusAsIfClicked(leadsOn && !startsOnHeadline ? nextButton.current : heading.current, { preventScroll: true });
  }, [textKey, leadsOn, startsOnHeadline, isPreview]);
  const Heading = isPreview ? 'h3' : 'h1';
  return (
    <div className={styles.viewer} data-viewer={textRoom}>
      <div className={cx(styles.grid, !picture && styles.textOnly, props.hasTextAbove && styles.textAbove)}>
        <div className={styles.column}>
          <div
            ref={text}
            id={isPreview ? undefined : 'viewer-text'}
            className={styles.text}
            role="group"
            aria-label={viewerText.text}
            tabIndex={0}
          >
            <div className={styles.content}>
              {title}
              {notice && <p className={styles.notice}>{notice}</p>}
              <Heading ref={heading} tabIndex={-1} className={styles.headline} data-tone={tone}>
                {tone && (tone === 'success' ? <icons.CheckCircle /> : <icons.Warning />)}
                {headline}
              </Heading>
              {children}
            </div>
          </div>
          {hasMoreBelow && (
            <div className={styles.cue} data-opaque="">
              <Button tabIndex={-1} onClick={() => text.current!.scrollBy(0, 0.8 * text.current!.clientHeight)}>
                {viewerText.scrollDown}
                <icons.ChevronDown />
              </Button>
            </div>
          )}
        </div>
        {picture && <div className={styles.picture}>{picture}</div>}
        <div className={styles.bar} role="group" aria-label={viewerText.controls}>
          <div className={styles.place}>{place}</div>
          <div className={styles.tools}>{tools}</div>
          <Button className={styles.replay} variant={replay.isUrgent ? 'primary' : 'plain'} {...buttonPropsOf(replay)}>
            {REPLAY_ICONS[replay.label]}
            {replay.label}
          </Button>
          <Button className={styles.back} {...buttonPropsOf(back)}>
            <icons.ChevronLeft />
            {viewerText.back}
          </Button>
          <Button
            ref={nextButton}
            id={leadsOn && !isPreview ? 'play' : undefined}
            className={styles.next}
            variant={next.isQuiet ? 'quiet' : 'primary'}
            data-is-quiet={next.isQuiet || undefined}
            {...buttonPropsOf(next)}
          >
            {next.label}
            {next.label === viewerText.next && <icons.ChevronRight />}
          </Button>
        </div>
      </div>
    </div>
  );
}

const buttonPropsOf = ({ name, whyUnavailable, run }: Omit<ViewerButton, 'label'>) =>
  ({
    'aria-label': name,
    title: run === null ? whyUnavailable : name,
    unavailable: run === null,
    onClick: () => run?.(),
  }) as const;
