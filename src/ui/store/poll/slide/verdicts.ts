/** Removes from a scene the conclusions that a picture hides while its question is open. */
import type { RunOutcome } from '../../../../workers/simulation/scene/outcome.ts';
import type { TallyDecision } from '../../../../workers/simulation/scene/tally/types.ts';
import type { SceneTimeline } from '../../../../workers/simulation/scene/timeline-types.ts';
import type { Scene } from '../../../../workers/simulation/scene/types.ts';
import { isStretched } from '../../../geometry/timeline/lease-overlaps.ts';

const NO_OUTCOME: RunOutcome = { leader: null, electionCount: 0, hasChangedLeader: false };

export function withoutVerdicts(scene: Scene): Scene {
  const { logDetails, tally, timeline, comparison } = scene;
  return {
    ...scene,
    violations: [],
    linearizability: null,
    logDetails: logDetails.map((details) => ({ ...details, conflictingApplication: null })),
    tally: { ...tally, decisions: tally.decisions.map(withoutResult) },
    timeline: timeline && timelineWithoutVerdicts(timeline),
    ...(comparison && {
      comparison: { ...comparison, scene: withoutVerdicts(comparison.scene), outcomes: [NO_OUTCOME, NO_OUTCOME] },
    }),
  };
}

function withoutResult(decision: TallyDecision): TallyDecision {
  if ('hasFailedCheck' in decision) return { ...decision, hasFailedCheck: false };
  if (decision.kind === 'replicas') return { ...decision, status: 'unknown' };
  return decision.status === 'won' ? { ...decision, status: 'open' } : decision;
}

const timelineWithoutVerdicts = (timeline: SceneTimeline): SceneTimeline => ({
  ...timeline,
  operations: timeline.operations.map(({ isStale: _isStale, linearizationPoint: _point, ...operation }) => operation),
  leases: timeline.leases.map((lease) => (isStretched(lease, timeline) ? { ...lease, until: Infinity } : lease)),
});
