import { StatusHeadline } from '../../components/headline/StatusHeadline.tsx';
import { useStore } from '../../store/index.ts';
import { useStepText } from '../../components/headline/use-step-text.ts';

/** The cluster's status, followed by what the latest event did. */
export function StepHeadline() {
  const headline = useStore((state) => state.headline);
  return <StatusHeadline {...headline} detail={useStepText() || headline.detail} />;
}
