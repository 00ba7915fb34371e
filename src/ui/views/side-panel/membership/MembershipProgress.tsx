import { ConfigurationSteps } from './ConfigurationSteps.tsx';
import { PendingChange } from './PendingChange.tsx';
import { RemovedServerNotice } from './RemovedServerNotice.tsx';
import { ReplacementGuide } from './ReplacementGuide.tsx';

/** The progress of the current membership change. Renders nothing if there is none. */
export const MembershipProgress = () => (
  <>
    <ReplacementGuide />
    <RemovedServerNotice />
    <ConfigurationSteps />
    <PendingChange />
  </>
);
