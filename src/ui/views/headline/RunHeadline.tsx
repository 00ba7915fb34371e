import type { ReactNode } from 'react';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { actions, useStore, type State } from '../../store/index.ts';
import { StatusHeadline } from '../../components/headline/StatusHeadline.tsx';
import { useWorkerQuery } from '../../hooks/use-worker-query.ts';
import { perspectiveHeadline } from '../../../narration/state/perspective-headline.ts';

const LOADING_TEXT = 'Preparing the run';

/** Loaded lazily, because it imports the narration of every event and the first paint doesn't need that. */
const EventHeadline = lazyComponent(async () => (await import('../spacetime/EventHeadline.tsx')).EventHeadline);

/**
 * Returns the event that the headline describes, or -1 for none. The headline describes the selected event only in the
 * space-time diagram, and a safety violation takes priority.
 */
const selectHeadlineEvent = ({ historyView, selection, headline }: State) =>
  historyView === 'spaceTime' && selection.kind === 'event' && !headline.isViolation ? selection.event : -1;

/** Describes the current state of the cluster, what one server knows, or the selected event. */
export function RunHeadline() {
  const headline = useStore((state) => state.headline);
  const event = useStore(selectHeadlineEvent);
  // The server whose perspective is shown, or 0 for the global view. A safety violation overrides it.
  const viewAs = useStore((state) => (state.headline.isViolation ? 0 : state.viewAsServer));
  const clusterHeadline = <StatusHeadline {...headline} text={headline.text || LOADING_TEXT} />;
  if (viewAs !== 0) return <PerspectiveHeadline viewAs={viewAs} fallback={clusterHeadline} />;
  if (event < 0) return clusterHeadline;
  // `fallback` is shown while the code loads, and `placeholder` while the event loads.
  return <EventHeadline event={event} placeholder={clusterHeadline} fallback={clusterHeadline} />;
}

/** The headline while viewing the cluster as one server. It states only what that server can know. */
function PerspectiveHeadline({ viewAs, fallback }: { readonly viewAs: number; readonly fallback: ReactNode }) {
  const knowledge = useWorkerQuery(actions.fetchServerKnowledge, viewAs);
  const self = useStore(({ servers }) => servers[viewAs]);
  const clock = useStore(({ clock }) => clock);
  if (!self || !knowledge) return fallback;
  return <StatusHeadline {...perspectiveHeadline(self, knowledge.others, clock)} />;
}
