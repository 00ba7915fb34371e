import { StatusHeadline } from '../../components/headline/StatusHeadline.tsx';
import { useStore } from '../../store/index.ts';
import { useSteppedEventText } from '../../components/headline/use-stepped-event-text.ts';

/** The cluster's status, followed by what the latest event did. */
export function StepHeadline() {
  const headline = useStore((state) => state.headline);
  return <StatusHeadline {...headline} detail={useSteppedEventText() || headline.detail} />;
}
