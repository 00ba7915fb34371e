import { range } from 'd3';
import { type FormEvent, useState } from 'react';
import { Button } from '../../kit/controls/index.ts';
import type { Electability, ServerLog } from '../../../narration/safety/impossible-logs.ts';
import type { PuzzleAnswers } from '../../../formats/assignment/types.ts';
import { logEditorText } from './text.ts';
import styles from './PuzzleQuestions.module.css';

const labels = logEditorText.puzzle;

interface PuzzleQuestionsProps {
  readonly electability: Electability;
  readonly logs: readonly ServerLog[];
  readonly firstIndex: number;
  /** Receives the student's answers, or null if the student only wants to see the solution. */
  readonly onReveal: (attempt: PuzzleAnswers | null) => void;
}

/** The two questions of a log puzzle, which replace the analysis while the answers are hidden. */
export function PuzzleQuestions({ electability, logs, firstIndex, onReveal }: PuzzleQuestionsProps) {
  const [chosenServers, setChosenServers] = useState<readonly number[]>([]);
  const [chosenIndex, setChosenIndex] = useState(0);
  const candidateIds = electability.candidates.map(({ id }) => id);
  const indexes = range(firstIndex, Math.max(...logs.map(({ log }) => log.length)) + 1);
  // The logs may have changed since the student chose, so use only the choices that still exist.
  const lastSafeIndex = indexes.includes(chosenIndex) ? chosenIndex : 0;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onReveal({ winners: candidateIds.filter((id) => chosenServers.includes(id)), lastSafeIndex });
  };
  return (
    <form className={styles.questions} onSubmit={submit}>
      <h2>{labels.title}</h2>
      <fieldset>
        <legend>{labels.winnersQuestion}</legend>
        <p>{labels.winnersHint(electability.term)}</p>
        <div className={styles.servers}>
          {candidateIds.map((id) => (
            <label key={id}>
              <input
                type="checkbox"
                checked={chosenServers.includes(id)}
                onChange={({ currentTarget: { checked } }) =>
                  setChosenServers(checked ? [...chosenServers, id] : chosenServers.filter((other) => other !== id))
                }
              />
              S{id}
            </label>
          ))}
        </div>
      </fieldset>
      <fieldset>
        <legend>{labels.safetyQuestion}</legend>
        <p>{labels.safetyHint}</p>
        <select
          aria-label={labels.safetyQuestion}
          value={lastSafeIndex}
          onChange={({ currentTarget }) => setChosenIndex(Number(currentTarget.value))}
        >
          {[0, ...indexes].map((index) => (
            <option key={index} value={index}>
              {labels.safetyOption(index, firstIndex)}
            </option>
          ))}
        </select>
      </fieldset>
      <div className={styles.actions}>
        <Button variant="primary" type="submit">
          {labels.check}
        </Button>
        <Button onClick={() => onReveal(null)}>{labels.showAnswers}</Button>
      </div>
    </form>
  );
}
