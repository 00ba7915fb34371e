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
 * space-time diagram, and a safety violation (`broken`) takes priority.
 */
const selectHeadlineEvent = ({ dock, selection, headline }: State) =>
  dock === 'spaceTime' && selection.kind === 'event' && !headline.broken ? selection.event : -1;

/** The bar at the top of the page: one sentence about the current state of the cluster, and the navigation. */
export function HeadlineBar() {
  const { term, text, support: subtitle, broken: hasViolation } = useStore((state) => state.headline);
  const event = useStore(selectHeadlineEvent);
  // The server whose perspective is shown, or 0 for the global view. A safety violation (`broken`) overrides it.
  const viewAs = useStore((state) => (state.headline.broken ? 0 : state.viewAs));
  const clusterHeadline = <HeadlineText term={term} text={text || headlineBarText.loading} support={subtitle} />;
  return (
    <header className={styles.headline} data-broken={hasViolation || undefined}>
      <span className={styles.mark}>
        <Logo />
      </span>
      {viewAs !== 0 ? (
        <PerspectiveHeadline viewAs={viewAs} otherwise={clusterHeadline} />
      ) : event < 0 ? (
        clusterHeadline
      ) : (
        <EventHeadline event={event} placeholder={clusterHeadline} fallback={clusterHeadline} />
      )}
      <Navigation />
    </header>
  );
}

/** The headline while viewing the cluster as one server. It states only what that server can know. */
function PerspectiveHeadline({ viewAs, otherwise }: { readonly viewAs: number; readonly otherwise: ReactNode }) {
  const knowledge = useWorkerQuery(actions.fetchServerKnowledge, viewAs);
  const self = useStore(({ servers }) => servers[viewAs]);
  const clock = useStore(({ clock }) => clock);
  if (!self || !knowledge) return otherwise;
  return <HeadlineText {...perspectiveHeadline(self, knowledge.others, clock)} />;
}
