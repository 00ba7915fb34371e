import { type CSSProperties, type HTMLAttributes, type ReactNode, useLayoutEffect } from 'react';
import { cx } from '../../kit/controls/index.ts';
import { useBreakpoint, useIsNarrowWindow, useTimelineHeight } from '../../hooks/use-screen.ts';
import { branchListHeight, rowLayout, type ScreenClass } from '../../geometry/row-layout.ts';
import { useStore } from '../../store/index.ts';
import styles from './Frame.module.css';
import { useKeyboard } from '../keyboard/use-keyboard.ts';
import type { Shortcut } from '../keyboard/shortcuts.ts';
import { NoticeBars, KeyboardModeLine, Notices } from './Notices.tsx';
import { appText } from '../text.ts';

/**
 * The stylesheet positions each region. `stage` is the cluster view, and `whole` replaces it and its neighbors.
 * `transport` holds the playback controls, and `sheet` is the bottom sheet on small screens.
 */
type Region = 'caption' | 'stage' | 'whole' | 'panel' | 'transport' | 'timeline' | 'logs' | 'sheet' | 'tabs';

/** The content of each region. The order of the keys is the tab order. */
export type FrameRegions = Readonly<Partial<Record<Region, ReactNode>>>;

interface Props extends Omit<HTMLAttributes<HTMLDivElement>, 'children'> {
  /** Selects a special grid. The default is the grid of the normal layout. */
  readonly kind?: 'lesson' | 'presentation' | 'embed';
  readonly headline: ReactNode;
  readonly main: FrameRegions;
  /** Regions that are landmarks themselves. They go outside `main`, because landmarks shouldn't nest. */
  readonly outsideMain?: FrameRegions;
  /** Extra content for `main` that belongs to no region. */
  readonly children?: ReactNode;
  /** Defaults to the shortcuts of the normal layout. */
  readonly shortcuts?: readonly Shortcut[];
  /** Dismisses all notices automatically, for layouts that have no room to keep them. */
  readonly autoDismiss?: boolean;
}

/** The parts that every layout of the run shares: the headline, the regions, notices and keyboard shortcuts. */
export function Frame({
  kind,
  headline,
  main,
  outsideMain = {},
  children,
  shortcuts,
  autoDismiss = false,
  className,
  ...rest
}: Props) {
  useAppearance();
  const mode = useKeyboard(shortcuts);
  return (
    <div className={cx(styles.frame, kind && styles[kind], className)} {...rest}>
      {headline}
      <main>
        <NoticeBars />
        {renderRegions(main)}
        {children}
        <KeyboardModeLine mode={mode} />
      </main>
      {renderRegions(outsideMain)}
      <Notices autoDismiss={autoDismiss} />
    </div>
  );
}

/** Sets the theme and motion attributes on the root element, where the design tokens read them. */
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

const renderRegions = (regions: FrameRegions) =>
  Object.entries(regions).map(
    ([region, content]) =>
      content && (
        <div key={region} className={cx(styles.region, styles[region])} style={{ '--region': region } as CSSProperties}>
          {content}
        </div>
      ),
  );

/** `wide` has a side panel, `tablet` turns the panel into a bottom sheet, and `phone` shows one view at a time. */
type Layout = 'wide' | 'tablet' | 'phone';

/**
 * Chooses the layout. A short window has no room for a sheet, so from a width of 600 px it gets a compact `wide`
 * layout.
 */
export function useLayout(): { readonly layout: Layout; readonly screen: ScreenClass } {
  const screen = useBreakpoint();
  const narrow = useIsNarrowWindow();
  return { screen, layout: screen === 'tablet' ? 'tablet' : narrow ? 'phone' : 'wide' };
}

/**
 * Returns the CSS variables that size the timeline and the logs, which have a row per server below the branch rows.
 */
export function useRegionHeights(screen: ScreenClass): CSSProperties {
  // The size is 0 until the run has loaded, so assume the default of five servers.
  const serverCount = useStore((state) => state.serverCount || 5);
  const branchCount = useStore((state) => state.branches.length);
  const clientCount = useStore((state) => state.clientVerdict.clientCount);
  const { height, overviewHeight, visibleRowCount } = rowLayout(serverCount, screen, useTimelineHeight(), clientCount);
  const branchRowsHeight = branchListHeight(branchCount, screen);
  return {
    '--branches-height': `${branchRowsHeight}px`,
    '--timeline-height': `${branchRowsHeight + height + overviewHeight}px`,
    '--rows': visibleRowCount,
    '--servers': serverCount,
  } as CSSProperties;
}

/** Faint outlines of the cluster and the timeline rows, shown until the first frame arrives. */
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
