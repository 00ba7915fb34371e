import { useState } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { runTitle } from './run-title.ts';

const labels = {
  save: 'Save as scenario',
  saved: (name: string) => `Saved as “${name}”. You can run or edit it from Scenarios, under My scenarios.`,
  failed: 'The run couldn’t be saved. Try again in a moment.',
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
      <Button onClick={keep}>{labels.save}</Button>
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
  return problem || labels.saved(name);
}
