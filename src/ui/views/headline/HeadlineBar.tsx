import type { ReactNode } from 'react';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { actions, useStore, type State } from '../../store/index.ts';
import { HeadlineText, Logo } from '../../components/headline/HeadlineText.tsx';
import { useWorkerQuery } from '../../hooks/use-worker-query.ts';
import { perspectiveHeadline } from '../../../narration/state/perspective-headline.ts';
import { Navigation } from './Navigation.tsx';
import styles from '../../components/headline/Headline.module.css';
import { headlineBarText } from './text.ts';

/** Loaded lazily, because it imports the narration of every event and the first paint doesn't need that. */
const EventHeadline = lazyComponent(async () => (await import('../spacetime/EventHeadline.tsx')).EventHeadline);

/**
 * Returns the event that the headline describes, or -1 for none. The headline describes the selected event only in the
 * space-time diagram, and a safety violation takes priority.
 */
const selectHeadlineEvent = ({ historyView, selection, headline }: State) =>
  historyView === 'spaceTime' && selection.kind === 'event' && !headline.isViolation ? selection.event : -1;

/** The bar at the top of the page: one sentence about the current state of the cluster, and the navigation. */
export function HeadlineBar() {
  const { term, text, detail: subtitle, isViolation: hasViolation } = useStore((state) => state.headline);
  const event = useStore(selectHeadlineEvent);
  // The server whose perspective is shown, or 0 for the global view. A safety violation overrides it.
  const viewAs = useStore((state) => (state.headline.isViolation ? 0 : state.viewAsServer));
  const clusterHeadline = <HeadlineText term={term} text={text || headlineBarText.loading} detail={subtitle} />;
  return (
    <header className={styles.headline} data-broken={hasViolation || undefined}>
      <span className={styles.mark}>
        <Logo />
      </span>
      {viewAs !== 0 ? (
        <PerspectiveHeadline viewAs={viewAs} fallback={clusterHeadline} />
      ) : event < 0 ? (
        clusterHeadline
      ) : (
        // `fallback` is shown while the code loads, and `placeholder` while the event loads.
        <EventHeadline event={event} placeholder={clusterHeadline} fallback={clusterHeadline} />
      )}
      <Navigation />
    </header>
  );
}

/** The headline while viewing the cluster as one server. It states only what that server can know. */
function PerspectiveHeadline({ viewAs, fallback }: { readonly viewAs: number; readonly fallback: ReactNode }) {
  const knowledge = useWorkerQuery(actions.fetchServerKnowledge, viewAs);
  const self = useStore(({ servers }) => servers[viewAs]);
  const clock = useStore(({ clock }) => clock);
  if (!self || !knowledge) return fallback;
  return <HeadlineText {...perspectiveHeadline(self, knowledge.others, clock)} />;
}
