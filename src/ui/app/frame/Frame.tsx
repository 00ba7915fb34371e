import { type CSSProperties, type HTMLAttributes, type ReactNode, useLayoutEffect } from 'react';
import { cx } from '../../kit/controls/index.ts';
import { useBreakpoint, useNarrow, useTimelineHeight } from '../../hooks/use-screen.ts';
import { branchesHeight, rowLayout, type ScreenClass } from '../../geometry/row-layout.ts';
import { useStore } from '../../store/index.ts';
import styles from './Frame.module.css';
import { useKeyboard } from '../keyboard/use-keyboard.ts';
import type { Shortcut } from '../keyboard/shortcuts.ts';
import { NoticeBars, KeyboardModeLine, Notices } from './Notices.tsx';
import { appText } from '../text.ts';

/** Where each lies is the style sheet's business. `whole`: in the place of the stage and of what belongs to it. */
type Region = 'caption' | 'stage' | 'whole' | 'panel' | 'transport' | 'timeline' | 'logs' | 'sheet' | 'tabs';

/** What stands in which region, in the order of the focus. */
export type FrameRegions = Readonly<Partial<Record<Region, ReactNode>>>;

interface Props extends Omit<HTMLAttributes<HTMLDivElement>, 'children'> {
  /** A layout whose grid is not that of the page. */
  readonly kind?: 'lesson' | 'presentation' | 'embed';
  readonly headline: ReactNode;
  readonly main: FrameRegions;
  /** Landmarks do not nest: what is one of its own stands beside `main`. */
  readonly beside?: FrameRegions;
  /** Also in `main`, and in no region. */
  readonly children?: ReactNode;
  /** Without them: those of the page. */
  readonly keys?: readonly Shortcut[];
  /** There is no room for notices that stay. */
  readonly passing?: boolean;
}

/** What every layout of the run has: a headline, the regions, and the sentences that belong to none of them. */
export function Frame({
  kind,
  headline,
  main,
  beside = {},
  children,
  keys,
  passing = false,
  className,
  ...others
}: Props) {
  useAppearance();
  const mode = useKeyboard(keys);
  return (
    <div className={cx(styles.frame, kind && styles[kind], className)} {...others}>
      {headline}
      <main>
        <NoticeBars />
        {placed(main)}
        {children}
        <KeyboardModeLine mode={mode} />
      </main>
      {placed(beside)}
      <Notices passing={passing} />
    </div>
  );
}

/** Puts theme and motion on the root element, where the tokens look for them. */
function useAppearance(): void {
  const theme = useStore((state) => state.theme);
  const reducedMotion = useStore((state) => state.reducedMotion);
  useLayoutEffect(() => {
    const { dataset } = document.documentElement;
    if (theme === 'system') delete dataset['theme'];
    else dataset['theme'] = theme;
    if (reducedMotion) dataset['motion'] = 'reduced';
    else delete dataset['motion'];
  }, [theme, reducedMotion]);
}

const placed = (regions: FrameRegions) =>
  Object.entries(regions).map(
    ([region, content]) =>
      content && (
        <div key={region} className={cx(styles.region, styles[region])} style={{ '--region': region } as CSSProperties}>
          {content}
        </div>
      ),
  );

/** wide: one fixed frame; tablet: the side panel is a sheet at the foot; phone: one view at a time (design §2). */
type Layout = 'wide' | 'tablet' | 'phone';

/** How page and lesson are laid out. A low window has no room for a sheet: from 600 px on it gets the wide frame, folded. */
export function useLayout(): { readonly layout: Layout; readonly screen: ScreenClass } {
  const screen = useBreakpoint();
  const narrow = useNarrow();
  return { screen, layout: screen === 'tablet' ? 'tablet' : narrow ? 'phone' : 'wide' };
}

/** As high as the rows of this cluster and the futures above them: logs and timeline share their rows. */
export function useRegionHeights(screen: ScreenClass): CSSProperties {
  const size = useStore((state) => state.size || 5);
  const branches = useStore((state) => state.branches.length);
  const clients = useStore((state) => state.verdict.clients);
  const { height, overview, visible } = rowLayout(size, screen, useTimelineHeight(), clients);
  const above = branchesHeight(branches, screen);
  return {
    '--branches-height': `${above}px`,
    '--timeline-height': `${above + height + overview}px`,
    '--rows': visible,
    '--servers': size,
  } as CSSProperties;
}

/** The picture before the first frame: the ring and the rows in hair. */
export function LoadingPlaceholder() {
  return (
    <div className={styles.loading}>
      <svg viewBox="0 0 1020 520" aria-hidden="true">
        <ellipse cx="510" cy="250" rx="290" ry="160" />
      </svg>
      <p>{appText.loading}</p>
      <svg viewBox="0 0 1020 248" preserveAspectRatio="none" aria-hidden="true">
        {[0, 1, 2, 3, 4].map((row) => (
          <path key={row} d={`M20 ${46 + row * 39}H1000`} />
        ))}
      </svg>
    </div>
  );
}
