import { lazyComponent } from '../../kit/lazy-component.tsx';
import { getCurrentStoryStepIndex, useStore, type State } from '../../store/index.ts';
import { StatusHeadline } from '../../components/headline/StatusHeadline.tsx';
import { HIDDEN_STATUS_TEXT, LOADING_TEXT } from '../../components/headline/text.ts';

/** Loaded lazily, because it imports the narration of every event and the first paint doesn't need that. */
const EventHeadline = lazyComponent(async () => (await import('../spacetime/EventHeadline.tsx')).EventHeadline);

const PerspectiveHeadline = lazyComponent(async () => (await import('./PerspectiveHeadline.tsx')).PerspectiveHeadline);

/**
 * Returns the event that the headline describes, or -1 for none. The headline describes the selected event only in the
 * space-time diagram, and a safety violation takes priority.
 */
const selectHeadlineEvent = ({ historyView, selection, headline }: State) =>
  historyView === 'spaceTime' && selection.kind === 'event' && !headline.isViolation ? selection.event : -1;

/**
 * Returns the text that replaces the cluster's status at a scenario's open question, which the status could answer.
 * Returns null once the run moves on.
 */
function selectQuestionHeadline(state: State): string | null {
  const step = state.isScenarioQuestionOpen ? state.scenario?.story[getCurrentStoryStepIndex(state)] : undefined;
  return step?.moment.events === state.eventCount ? (step.headline ?? HIDDEN_STATUS_TEXT.asking) : null;
}

/** Describes the current state of the cluster, what one server knows, or the selected event. */
export function RunHeadline() {
  const headline = useStore((state) => state.headline);
  const event = useStore(selectHeadlineEvent);
  // The server whose perspective is shown, or 0 for the global view. A safety violation overrides it.
  const viewAs = useStore((state) => (state.headline.isViolation ? 0 : state.viewAsServer));
  const questionHeadline = useStore(selectQuestionHeadline);
  const clusterHeadline =
    questionHeadline === null ? (
      <StatusHeadline {...headline} text={headline.text || LOADING_TEXT} />
    ) : (
      <StatusHeadline term={headline.term} text={questionHeadline} detail={HIDDEN_STATUS_TEXT.reason} />
    );
  // `fallback` is shown while the code loads, and `placeholder` while the data loads.
  if (viewAs !== 0)
    return <PerspectiveHeadline viewAs={viewAs} placeholder={clusterHeadline} fallback={clusterHeadline} />;
  if (event < 0) return clusterHeadline;
  return <EventHeadline event={event} placeholder={clusterHeadline} fallback={clusterHeadline} />;
}
