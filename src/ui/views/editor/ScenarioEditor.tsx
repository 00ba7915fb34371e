import { type ReactNode, useEffect, useEffectEvent, useId, useRef, useState } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { Page } from '../../components/page/Page.tsx';
import { PlanUpdateOffer } from '../../components/sharing/PlanUpdateOffer.tsx';
import { EditorSources, readScenarioFile } from './EditorSources.tsx';
import { CodeEditor, type CodeEditorHandle, type JumpToPosition, Problems, useProblems } from './CodeEditor.tsx';
import { EditorActions } from './EditorActions.tsx';
import { subscribeToImportedFiles } from './file-import.ts';
import { useDraft } from './use-draft.ts';
import { useSavedScenarios } from './use-saved-scenarios.ts';
import { editorText } from './text.ts';
import styles from './ScenarioEditor.module.css';

interface LastActionStatus {
  readonly tone: 'good' | 'problem';
  readonly message: string;
  readonly details?: ReactNode;
  /** Whether the action replaced the draft, so that restoring the previous draft should be offered. */
  readonly replacedDraft?: boolean;
}

/** The page for editing a scenario, a JSON script for the simulator. It doesn't change the current run. */
export function ScenarioEditor() {
  const codeEditor = useRef<CodeEditorHandle>(null);
  const middleColumn = useRef<HTMLDivElement>(null);
  const problemsId = useId();
  const draft = useDraft();
  const problems = useProblems(draft.text);
  const savedScenarios = useSavedScenarios();
  const [status, setStatus] = useState<LastActionStatus | null>(null);
  /** The text that was last opened or saved, which identifies the saved scenario that the draft revises. */
  const [openedText, setOpenedText] = useState('');
  const showStatus = (tone: LastActionStatus['tone'], message: string, details?: ReactNode) =>
    setStatus({ tone, message, details });

  const replaceDraft = (text: string, message: string) => {
    draft.replace(text);
    setOpenedText(text);
    setStatus({ tone: 'good', message, replacedDraft: true });
    // On a phone, the text may be scrolled out of view.
    middleColumn.current?.scrollIntoView({ block: 'start' });
  };
  const importFile = async (file: File) => {
    const imported = await readScenarioFile(file);
    if (imported.kind === 'scenario') replaceDraft(imported.text, editorText.opened(imported.name));
    else if (imported.kind === 'unreadable') showStatus('problem', imported.message);
    else {
      const { name, firstProblem, lineText, text } = imported;
      showStatus(
        'problem',
        editorText.invalidScenario(name),
        <>
          <p>
            {firstProblem.line > 0 && <b>{editorText.position(firstProblem.line, firstProblem.column)}. </b>}
            {firstProblem.problem}
          </p>
          {lineText !== '' && <code className={styles.wrongLine}>{lineText}</code>}
          <Button onClick={() => replaceDraft(text, editorText.opened(name))}>{editorText.openAnyway}</Button>
        </>,
      );
    }
  };
  const onFile = useEffectEvent((file: File) => void importFile(file));
  useEffect(() => subscribeToImportedFiles((file) => onFile(file)), []);

  const save = async (name: string, text: string) => {
    const previous = savedScenarios.saved.find((saved) => saved.name === name);
    const problem = await savedScenarios.save(name, text).catch(() => editorText.failedToLoad);
    if (problem !== '') return showStatus('problem', problem);
    setOpenedText(text);
    showStatus(
      'good',
      editorText.savedAs(name),
      previous && <PlanUpdateOffer key={text} previousText={previous.text} text={text} />,
    );
  };
  const restoreDraft = () => {
    draft.replace(draft.previousText!);
    setOpenedText(draft.previousText!);
    setStatus({ tone: 'good', message: editorText.draftRestored, replacedDraft: true });
  };

  const jumpToPosition: JumpToPosition = (line, column) => codeEditor.current?.jumpTo(line, column);
  const { text } = draft;
  return (
    <Page
      title={editorText.title}
      className={styles.page}
      header={{ sentence: editorText.intro, parent: 'savedScenarios' }}
    >
      <div className={styles.editor}>
        <div className={styles.sources}>
          <EditorSources onNewDraft={replaceDraft} onError={(sentence) => showStatus('problem', sentence)} />
        </div>
        <div ref={middleColumn} className={styles.middle}>
          <div className={styles.status} role="status">
            {draft.saveError !== '' && <p data-tone="problem">{draft.saveError}</p>}
            {status && <p data-tone={status.tone}>{status.message}</p>}
            {status?.details}
            {status?.replacedDraft && draft.previousText !== null && (
              <Button onClick={restoreDraft}>{editorText.restoreDraft}</Button>
            )}
          </div>
          {text === null ? (
            <p role="status">{editorText.loading}</p>
          ) : (
            <CodeEditor
              text={text}
              problems={problems ?? []}
              handle={codeEditor}
              describedBy={problemsId}
              onChange={draft.setText}
            />
          )}
        </div>
        <div className={styles.side}>
          {text !== null && (
            <EditorActions
              text={text}
              isValid={problems?.length === 0}
              savedName={savedScenarios.saved.find((saved) => saved.text === openedText)?.name}
              onSave={save}
              onStatus={showStatus}
              onJump={jumpToPosition}
            />
          )}
          <Problems id={problemsId} problems={problems} onJump={jumpToPosition} />
        </div>
      </div>
    </Page>
  );
}
