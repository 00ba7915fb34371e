import { type ReactNode, useEffect, useEffectEvent, useId, useRef, useState } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { OverlayPage } from '../../components/page/OverlayPage.tsx';
import { EditorSources, readScenarioFile } from './EditorSources.tsx';
import { CodeEditor, type CodeEditorHandle, type JumpToPosition, Problems, useProblems } from './CodeEditor.tsx';
import { EditorActions } from './EditorActions.tsx';
import { subscribeToImportedFiles } from './file-import.tsx';
import { SavedScenarios } from './SavedScenarios.tsx';
import { useDraft } from './use-draft.ts';
import { useSavedScenarios } from './use-saved-scenarios.ts';
import { editorText } from './text.ts';
import styles from './ScenarioEditor.module.css';

/** What came of the last thing that was done. */
interface StatusMessage {
  readonly tone: 'good' | 'problem';
  readonly sentence: string;
  readonly more?: ReactNode;
  /** Another text took the place of the one before. */
  readonly before?: boolean;
}

/** Scenarios as text, over the run, which is kept as it is. */
export function ScenarioEditor() {
  const code = useRef<CodeEditorHandle>(null);
  const middle = useRef<HTMLDivElement>(null);
  const problemsId = useId();
  const draft = useDraft();
  const problems = useProblems(draft.text);
  const kept = useSavedScenarios();
  const [saying, setSaying] = useState<StatusMessage | null>(null);
  const say = (tone: StatusMessage['tone'], sentence: string, more?: ReactNode) => setSaying({ tone, sentence, more });

  const put = (text: string, sentence: string) => {
    draft.replace(text);
    setSaying({ tone: 'good', sentence, before: true });
    // On a phone the text may be out of sight.
    middle.current?.scrollIntoView({ block: 'start' });
  };
  const bring = async (file: File) => {
    const brought = await readScenarioFile(file);
    if (brought.kind === 'scenario') put(brought.text, editorText.opened(brought.name));
    else if (brought.kind === 'unreadable') say('problem', brought.sentence);
    else {
      const { name, first, line, text } = brought;
      say(
        'problem',
        editorText.notScenario(name),
        <>
          <p>
            {first.line > 0 && <b>{editorText.place(first.line, first.column)}. </b>}
            {first.problem}
          </p>
          {line !== '' && <code className={styles.wrongLine}>{line}</code>}
          <Button onClick={() => put(text, editorText.opened(name))}>{editorText.openAnyway}</Button>
        </>,
      );
    }
  };
  const onFile = useEffectEvent((file: File) => void bring(file));
  useEffect(() => subscribeToImportedFiles((file) => onFile(file)), []);

  const remove = async (name: string, text: string) => {
    const problem = await kept.remove(name);
    const restore = () => void kept.save(name, text).then(() => setSaying(null));
    if (problem !== '') say('problem', problem);
    else say('good', editorText.removed(name), <Button onClick={restore}>{editorText.restore}</Button>);
  };
  const takeBack = () => {
    draft.replace(draft.before!);
    setSaying({ tone: 'good', sentence: editorText.textRestored, before: true });
  };

  const jump: JumpToPosition = (line, column) => code.current?.jumpTo(line, column);
  const { text } = draft;
  return (
    <OverlayPage title={editorText.title} sentence={editorText.intro}>
      <div className={styles.editor}>
        <div className={styles.shelf}>
          <EditorSources onText={put} onProblem={(sentence) => say('problem', sentence)} />
          <SavedScenarios
            saved={kept.saved}
            onEdit={(one) => put(one.text, editorText.opened(one.name))}
            onRename={kept.rename}
            onRemove={({ name, text }) => void remove(name, text)}
          />
        </div>
        <div ref={middle} className={styles.middle}>
          <div className={styles.said} role="status">
            {draft.problem !== '' && <p data-tone="problem">{draft.problem}</p>}
            {saying && <p data-tone={saying.tone}>{saying.sentence}</p>}
            {saying?.more}
            {saying?.before && draft.before !== null && <Button onClick={takeBack}>{editorText.restoreText}</Button>}
          </div>
          {text === null ? (
            <p role="status">{editorText.loading}</p>
          ) : (
            <CodeEditor
              text={text}
              problems={problems ?? []}
              handle={code}
              describedBy={problemsId}
              onWrite={draft.write}
            />
          )}
        </div>
        <div className={styles.side}>
          {text !== null && (
            <EditorActions text={text} isSound={problems?.length === 0} onSave={kept.save} onSay={say} onJump={jump} />
          )}
          <Problems id={problemsId} problems={problems} onJump={jump} />
        </div>
      </div>
    </OverlayPage>
  );
}
