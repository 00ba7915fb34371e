import { memo } from 'react';
import { OptionsChip } from '../../components/rules/OptionsChip.tsx';
import { DisabledRuleChip } from '../../components/rules/DisabledRuleChip.tsx';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { useStoreFields } from '../../hooks/use-store-fields.ts';
import { Button } from '../../kit/controls/index.ts';
import { branchName, quorumOf } from '../../../narration/index.ts';
import { quorumStatusForCluster } from '../../../narration/state/cluster-view.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { sideLetter } from './layout/arrangement.ts';
import type { StageContent } from './Scene.tsx';
import styles from './Stage.module.css';
import { partitionSideLine } from './servers/status-lines.ts';
import { stageText } from './text.ts';

/** Whether the open scenario has narrated steps, which are shown in a strip above the cluster view. */
export const selectHasNarratedScenario = ({ scenario }: State): boolean =>
  scenario !== null && scenario.story.length > 0;

/**
 * Returns the run's title. It is '' if the narration strip already shows it, and in a lesson, where it could give away
 * an answer.
 */
const selectTitle = (state: State): string =>
  selectHasNarratedScenario(state) || state.lesson !== null
    ? ''
    : state.scenario?.title || stageText.caption(state.serverCount);

/** Returns the line below the title: the branch, the manual clock, or otherwise the cluster size or the seed. */
const selectSubtitle = (state: State): string | null => {
  const { run, scenario, branch, branches, isManualClock, serverCount, membership } = state;
  if (run === null) return null;
  const currentBranch = branches.length > 1 ? branches.find(({ id }) => id === branch) : undefined;
  if (currentBranch) return stageText.branch(branch, branchName(currentBranch));
  if (isManualClock) return stageText.manualClock(serverCount);
  if (selectHasNarratedScenario(state)) return '';
  return scenario?.title
    ? stageText.servers(serverCount)
    : stageText.seed(run.seed, quorumOf({ serverCount, membership }), membership.current.voters.length);
};

interface RunCaptionProps {
  /** The current tool's instructions or an error message. It replaces the subtitle. */
  readonly note: string;
  /** Whether `note` is an error message, which is highlighted. */
  readonly isError: boolean;
  readonly hidesTitle: boolean;
}

/**
 * The title and details of the run, at the top left. `hidesTitle` leaves only the note and the "Viewing as" box.
 */
export const RunCaption = memo(function RunCaption({ note, isError, hidesTitle }: RunCaptionProps) {
  const { viewAsServer } = useStoreFields('viewAsServer');
  const title = useStore(selectTitle);
  const subtitle = useStore(selectSubtitle);
  const hasDisabledRules = useStore((state) => state.disabledRules.length > 0);
  return (
    <div className={styles.caption}>
      {!hidesTitle && title !== '' && (
        <b>
          <SubscriptText text={title} />
        </b>
      )}
      {!hidesTitle && note === '' && viewAsServer === 0 && subtitle !== null && (
        <span>
          <SubscriptText text={subtitle} />
        </span>
      )}
      {!hidesTitle && hasDisabledRules && <DisabledRuleChip />}
      {!hidesTitle && <OptionsChip />}
      {viewAsServer !== 0 && (
        <div className={styles.viewAs} data-control="">
          <b>{stageText.viewingAs(viewAsServer)}</b>
          <Button onClick={() => actions.setViewAsServer(0)}>{stageText.showEverything}</Button>
        </div>
      )}
      <p role="status" data-error={isError || undefined}>
        <SubscriptText text={note} />
      </p>
    </div>
  );
});

/** A caption for each side of a partition, with its size and whether it can elect a leader or commit. */
export const SideCaptions = memo(function SideCaptions(props: Pick<StageContent, 'stageLayout' | 'cluster'>) {
  const { stageLayout, cluster } = props;
  const { serverCount, membership, network } = cluster;
  return network.sides.map((side, i) => {
    const box = stageLayout.sideCaptions[i];
    if (!box) return null;
    const {
      agreedCount: voterCount,
      needed: majority,
      voterCount: total,
    } = quorumStatusForCluster({ serverCount, membership }, side);
    const isMajority = voterCount >= majority;
    // If no hatched band is drawn between the sides, they are identified by letter. `names` is ordered longest first.
    const { partitionBand, compact } = stageLayout;
    const names = partitionBand
      ? stageText.side[isMajority ? 'majority' : 'minority']
      : stageText.side.lettered(sideLetter(i));
    // A caption that had to be placed away from its side names that side's servers instead.
    const name = stageLayout.captionIsOffSide[i] ? stageText.side.named(side) : names.at(compact ? -1 : 0)!;
    return (
      <div
        key={i}
        className={styles.side}
        data-short={compact || undefined}
        data-majority={isMajority}
        style={{ left: box.left, top: box.top, width: box.right - box.left }}
      >
        <b>{stageText.side.title(name, voterCount, total)}</b>
        {!compact && <span data-spoiler="">{partitionSideLine(side, cluster)}</span>}
      </div>
    );
  });
});
