/** The scenarios that `families.ts` lists under this topic. */
import type { LibraryScenario } from '../types.ts';
import isolatedLeaderStepsDown from '../availability/isolated-leader-steps-down.json?raw';
import leadershipTransfer from '../availability/leadership-transfer.json?raw';
import oneWayPartitionCheckQuorum from '../availability/one-way-partition-check-quorum.json?raw';
import oneWayPartitionPrevote from '../availability/one-way-partition-prevote.json?raw';
import oneWayPartitionStickiness from '../availability/one-way-partition-stickiness.json?raw';
import oneWayPartition from '../availability/one-way-partition.json?raw';
import partialConnectivityPrevote from '../availability/partial-connectivity-prevote.json?raw';
import partialConnectivity from '../availability/partial-connectivity.json?raw';
import prevoteCheckQuorum from '../availability/prevote-check-quorum.json?raw';
import prevoteWithoutCheckQuorum from '../availability/prevote-without-check-quorum.json?raw';
import rejoinAfterPartition from '../availability/rejoin-after-partition.json?raw';
import rejoinWithPrevote from '../availability/rejoin-with-prevote.json?raw';
import transferTargetCrashes from '../availability/transfer-target-crashes.json?raw';
import transferWithStickiness from '../availability/transfer-with-stickiness.json?raw';

export const availability: readonly LibraryScenario[] = [
  {
    name: 'back-with-term-17',
    number: 15,
    group: 'availability',
    text: rejoinAfterPartition,
    claims: ['no-vote-for-outdated-log', 'terms-only-grow'],
  },
  { name: 'back-with-prevote', number: 15, group: 'availability', text: rejoinWithPrevote },
  { name: 'isolated-leader-steps-down', number: 30, group: 'availability', text: isolatedLeaderStepsDown },
  {
    name: 'deaf-leader',
    number: 17,
    group: 'availability',
    text: oneWayPartition,
    claims: ['leader-stays-until-higher-term'],
  },
  { name: 'deaf-leader-check-quorum', number: 17, group: 'availability', text: oneWayPartitionCheckQuorum },
  { name: 'deaf-leader-loyal-voters', number: 17, group: 'availability', text: oneWayPartitionStickiness },
  { name: 'deaf-leader-prevote', number: 17, group: 'availability', text: oneWayPartitionPrevote },
  { name: 'few-links', number: 18, group: 'availability', text: partialConnectivity, claims: [] },
  { name: 'few-links-prevote', number: 18, group: 'availability', text: partialConnectivityPrevote, claims: [] },
  { name: 'prevote-alone', number: 18, group: 'availability', text: prevoteWithoutCheckQuorum, claims: [] },
  { name: 'prevote-check-quorum', number: 18, group: 'availability', text: prevoteCheckQuorum, claims: [] },
  { name: 'leadership-transfer', number: 19, group: 'availability', text: leadershipTransfer },
  { name: 'transfer-target-crashes', number: 19, group: 'availability', text: transferTargetCrashes },
  { name: 'transfer-ignored', number: 19, group: 'availability', text: transferWithStickiness },
];
