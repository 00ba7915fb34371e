import { groups } from 'd3';
import { Button } from '../../kit/controls/index.ts';
import { queryFormActions, type ModelCheckOutput } from '../../store/model-checker/index.ts';
import { ResultHeading } from './ResultHeading.tsx';
import { RunActions } from './run/RunActions.tsx';
import { RunPicture } from './run/RunPicture.tsx';
import { modelCheckerText } from './text.ts';
import styles from './model-checker.module.css';

/** Lists the changes that can happen within the next two steps, and shows the shortest run to the selected change. */
export function NextSteps({ start, outcomes, chosen: selection }: Extract<ModelCheckOutput, { kind: 'next' }>) {
  // Each outcome (a `prospect`) is one possible change, and its `change` field is the text that describes it.
  return (
    <>
      <ResultHeading kicker={modelCheckerText.next} title={modelCheckerText.changeCount(outcomes.length)}>
        {selection && <RunActions start={start} run={selection.run} title={selection.prospect.change} />}
      </ResultHeading>
      {selection && <RunPicture run={selection.run} isOpen />}
      <div className={styles.groups}>
        {groups(outcomes, ({ about: topic }) => topic).map(([topic, group]) => (
          <div key={topic} role="group" aria-label={modelCheckerText.about[topic]}>
            <h3>{modelCheckerText.about[topic]}</h3>
            {group.map((prospect) => (
              <Button
                key={prospect.change}
                aria-pressed={prospect === selection?.prospect}
                onClick={() => void queryFormActions.choose(prospect)}
              >
                {prospect.change}
              </Button>
            ))}
          </div>
        ))}
      </div>
    </>
  );
}
