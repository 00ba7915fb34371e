import { type ReactNode, useEffect, useId, useState } from 'react';
import type { ExampleId } from '#sim/steps/examples.ts';
import { useStoreFields } from '#ui/hooks/use-store-fields.ts';
import { Button } from '#ui/kit/controls/index.ts';
import { actions } from '#ui/store/index.ts';
import styles from './StepList.module.css';
import { listText } from './text.ts';

/** Offers to fill an empty list with one of the examples that work in this cluster. */
export function Examples(): ReactNode {
  const { run, eventCount } = useStoreFields('run', 'eventCount');
  const [examples, setExamples] = useState<readonly ExampleId[]>([]);
  const labelId = useId();
  useEffect(() => void actions.fetchExamples().then(setExamples), [run, eventCount]);
  function add(example: ExampleId, button: Element): void {
    // The button is about to disappear.
    button.closest('aside')?.querySelector<HTMLElement>('[data-start] > button')?.focus();
    void actions.addExample(example);
  }
  if (examples.length === 0) return null;
  return (
    <div role="group" aria-labelledby={labelId} className={styles.examples}>
      <p id={labelId} className="hint">
        {listText.examplesLabel}
      </p>
      {examples.map((example) => (
        <Button key={example} onClick={({ currentTarget }) => add(example, currentTarget)}>
          {listText.examples[example]}
        </Button>
      ))}
    </div>
  );
}
