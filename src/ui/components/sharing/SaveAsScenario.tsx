import { useState } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { runTitle } from './run-title.ts';

const labels = {
  keep: 'Keep as scenario',
  kept: (name: string) => `Kept as “${name}”. Start or edit it in Scenarios, under Yours.`,
  failed: 'The run could not be kept. Try again in a moment.',
} as const;

/** Keeps the run that is shown, with the notes of its bookmarks, among the reader's own scenarios. */
export function SaveAsScenario() {
  const [said, setSaid] = useState('');
  const keep = () => {
    setSaid('');
    saveRun().then(setSaid, () => setSaid(labels.failed));
  };
  return (
    <>
      <Button onClick={keep}>{labels.keep}</Button>
      <p role="status">{said}</p>
    </>
  );
}

/** The answer says what came of it. */
async function saveRun(): Promise<string> {
  const title = runTitle(useStore.getState());
  const text = await actions.fetchScenarioText(title);
  if (text === '') return labels.failed;
  const { name, problem } = await actions.addScenario(title, text);
  return problem || labels.kept(name);
}
