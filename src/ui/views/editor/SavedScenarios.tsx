import { useEffect, useRef, useState, type FormEvent } from 'react';
import { Button } from '../../kit/controls/index.ts';
import type { SavedScenario } from '../../store/index.ts';
import { editorText } from './text.ts';
import styles from './ScenarioEditor.module.css';

/** Lists the scenarios that the user has saved on this device. */
export function SavedScenarios(props: {
  readonly saved: readonly SavedScenario[];
  readonly onEdit: (scenario: SavedScenario) => void;
  /** Resolves with an error message, or '' on success. */
  readonly onRename: (name: string, newName: string) => Promise<string>;
  readonly onRemove: (scenario: SavedScenario) => void;
}) {
  const { saved, onEdit, onRename, onRemove } = props;
  const [nameBeingEdited, setNameBeingEdited] = useState('');
  return (
    <section className={styles.part} aria-labelledby="saved-here">
      <h2 id="saved-here">{editorText.saved}</h2>
      {saved.length === 0 && <p>{editorText.nothingSaved}</p>}
      <ul className={styles.saved}>
        {saved.map((scenario) =>
          scenario.name === nameBeingEdited ? (
            <li key={scenario.name}>
              <NameForm
                name={scenario.name}
                onRename={async (newName) => {
                  const problem = await onRename(scenario.name, newName);
                  if (problem === '') setNameBeingEdited('');
                  return problem;
                }}
                onCancel={() => setNameBeingEdited('')}
              />
            </li>
          ) : (
            <li key={scenario.name}>
              <button
                type="button"
                className={styles.savedName}
                aria-label={editorText.edit(scenario.name)}
                onClick={() => onEdit(scenario)}
              >
                {scenario.name}
              </button>
              <Button
                variant="quiet"
                aria-label={editorText.rename(scenario.name)}
                onClick={() => setNameBeingEdited(scenario.name)}
              >
                {editorText.renameShort}
              </Button>
              <Button variant="quiet" aria-label={editorText.remove(scenario.name)} onClick={() => onRemove(scenario)}>
                {editorText.removeShort}
              </Button>
            </li>
          ),
        )}
      </ul>
    </section>
  );
}

/** The form for renaming a scenario. Escape cancels it. */
function NameForm(props: { name: string; onRename: (newName: string) => Promise<string>; onCancel: () => void }) {
  const [problem, setProblem] = useState('');
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current!.select(), []);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void props.onRename(input.current!.value).then(setProblem);
  };
  return (
    <form
      className={styles.nameForm}
      onSubmit={submit}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        event.preventDefault();
        props.onCancel();
      }}
    >
      <input
        ref={input}
        aria-label={editorText.newName(props.name)}
        aria-invalid={problem !== ''}
        autoComplete="off"
        defaultValue={props.name}
      />
      <Button type="submit">{editorText.saveName}</Button>
      {problem !== '' && (
        <p role="alert" data-tone="problem">
          {problem}
        </p>
      )}
    </form>
  );
}
