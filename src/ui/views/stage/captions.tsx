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

/** A scenario with steps to tell of is open: the strip above the stage says what runs. */
export const selectHasNarratedScenario = ({ scenario }: State): boolean =>
  scenario !== null && scenario.story.length > 0;

/** The scenario or the shared run. Empty where the strip shows it, and in a lesson, where it could give an answer away. */
const selectTitle = (state: State): string =>
  selectHasNarratedScenario(state) || state.lesson !== null
    ? ''
    : state.scenario?.title || stageText.caption(state.size);

/** What is special about the run now, its branch or its clock; else its size, with the seed of a fresh cluster. */
const selectFacts = (state: State): string | null => {
  const { run, scenario, branch, branches, manual, size, members } = state;
  if (run === null) return null;
  const shown = branches.length > 1 ? branches.find(({ id }) => id === branch) : undefined;
  if (shown) return stageText.branch(branch, branchName(shown));
  if (manual) return stageText.manualClock(size);
  if (selectHasNarratedScenario(state)) return '';
  return scenario?.title
    ? stageText.servers(size)
    : stageText.seed(run.seed, quorumOf({ size, members }), members.now.voters.length);
};

interface RunCaptionProps {
  /** How the chosen tool works, or why an act was refused: stands in the place of the facts. */
  readonly note: string;
  /** It is why an act was refused: it must catch the eye of who looks at the button. */
  readonly refuses: boolean;
  readonly bare: boolean;
}

/** What runs here, at the top left. */
export const RunCaption = memo(function RunCaption({ note, refuses, bare }: RunCaptionProps) {
  const { viewAs } = useStoreFields('viewAs');
  const title = useStore(selectTitle);
  const facts = useStore(selectFacts);
  const unsafe = useStore((state) => state.unsafe.length > 0);
  return (
    <div className={styles.caption}>
      {!bare && title !== '' && (
        <b>
          <SubscriptText text={title} />
        </b>
      )}
      {!bare && note === '' && viewAs === 0 && facts !== null && (
        <span>
          <SubscriptText text={facts} />
        </span>
      )}
      {!bare && unsafe && <DisabledRuleChip />}
      {!bare && <OptionsChip />}
      {viewAs !== 0 && (
        <div className={styles.seen} data-control="">
          <b>{stageText.seenBy(viewAs)}</b>
          <Button onClick={() => actions.setViewAs(0)}>{stageText.seeAll}</Button>
        </div>
      )}
      <p role="status" data-refuses={refuses || undefined}>
        <SubscriptText text={note} />
      </p>
    </div>
  );
});

/** Each side of a partition: its size and what it can do now. */
export const SideCaptions = memo(function SideCaptions(props: Pick<StageContent, 'arrangement' | 'cluster'>) {
  const { arrangement, cluster } = props;
  const { size, members, network } = cluster;
  return network.sides.map((side, i) => {
    const box = arrangement.captions[i];
    if (!box) return null;
    const { agreed, needed, of } = quorumStatusForCluster({ size, members }, side);
    const major = agreed >= needed;
    // The band tells the sides apart; without it their letters do.
    const { band, compact } = arrangement;
    const names = band ? stageText.side[major ? 'majority' : 'minority'] : stageText.side.lettered(sideLetter(i));
    const name = arrangement.astray[i] ? stageText.side.named(side) : names.at(compact ? -1 : 0)!;
    return (
      <div
        key={i}
        className={styles.side}
        data-short={compact || undefined}
        data-majority={major}
        style={{ left: box.left, top: box.top, width: box.right - box.left }}
      >
        <b>{stageText.side.title(name, agreed, of)}</b>
        {!compact && <span data-judges="">{partitionSideLine(side, cluster)}</span>}
      </div>
    );
  });
});
