import { useState } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { runTitle } from './run-title.ts';

const labels = {
  save: 'Save as scenario',
  saved: (name: string) => `Saved as “${name}”. You can run or edit it from Learn, under Saved scenarios.`,
  failed: 'The run couldn’t be saved. Try again in a moment.',
} as const;

/** A button that saves the open run, including its bookmark notes, under Saved scenarios. */
export function SaveAsScenario() {
  const [status, setStatus] = useState('');
  const save = () => {
    setStatus('');
    saveRun().then(setStatus, () => setStatus(labels.failed));
  };
  return (
    <>
      <Button onClick={save}>{labels.save}</Button>
      <p role="status">{status}</p>
    </>
  );
}

/** Saves the run, and returns a success or error message. */
async function saveRun(): Promise<string> {
  const title = runTitle(useStore.getState());
  const text = await actions.fetchScenarioText(title);
  if (text === '') return labels.failed;
  const { name, problem } = await actions.addScenario(title, text);
  return problem || labels.saved(name);
}
