import { type KeyboardEvent, useMemo, useRef, useState } from 'react';
import { OverlayPage } from '../../components/page/OverlayPage.tsx';
import { Button, NumberField, ToggleGroup } from '../../kit/controls/index.ts';
import { MAX_FIRST_INDEX, omittedEntriesText } from '../../../narration/log-text.ts';
import { actions, useStore } from '../../store/index.ts';
import { LogAnalysis } from './LogAnalysis.tsx';
import {
  type LogsDraft,
  createEmptyForm,
  exampleDrafts,
  type LogEditorForm,
  createEditorForm,
  analyzeDraft,
  type DraftAnalysis,
  saveEditorForm,
  loadEditorForm,
  resizeForm,
  DRAFT_SIZES,
} from './draft.ts';
import { type PastedLogs, pasteLogs } from './paste.ts';
import { PasteNotice } from './PasteNotice.tsx';
import { ServerRow } from './ServerRow.tsx';
import { AnalysisAnnouncement, analysisSummary } from './AnalysisAnnouncement.tsx';
import { logEditorText } from './text.ts';
import styles from './LogEditor.module.css';

const EXAMPLES = Object.keys(exampleDrafts) as (keyof typeof exampleDrafts)[];
const CHOICES = Array.from({ length: DRAFT_SIZES.most - DRAFT_SIZES.least + 1 }, (_, i) =>
  String(DRAFT_SIZES.least + i),
).map((size) => ({
  value: size,
  label: size,
}));

/** The logs of a figure, typed; the question of the exam, answered; and a run that goes on from there. */
export function LogEditor() {
  const [form, setForm] = useState(() => loadEditorForm(useStore.getState().logEditorSize));
  const { draft, firstIndex } = form;
  const [lastPaste, setLastPaste] = useState<PastedLogs | null>(null);
  const judgement = useMemo(() => analyzeDraft(draft, firstIndex), [draft, firstIndex]);
  const { holders, problems, notes } = judgement;
  const formElement = useRef<HTMLElement>(null);
  const answers = useRef<HTMLElement>(null);
  /** Servers behind the last log that was typed have a vote, too. */
  const typed = draft.findLastIndex(({ text }) => text.trim() !== '') + 1;
  const change = (next: LogEditorForm, paste: PastedLogs | null = null) => {
    setForm(saveEditorForm(next));
    actions.setLogEditorSize(next.draft.length);
    setLastPaste(paste);
  };
  const pasteAt = (at: number, text: string, replacesField: boolean): boolean => {
    const paste = pasteLogs(form, at, text, replacesField);
    if (paste !== null) change(paste.form, paste);
    return paste !== null;
  };
  const chooseAlternative = (paste: PastedLogs) => {
    change(paste.form, paste);
    // The button that had the focus disappears.
    formElement.current!.querySelector<HTMLElement>('[data-log]')!.focus();
  };
  const setFirstIndex = (index: number): string => {
    if (!Number.isInteger(index) || index < 1 || index > MAX_FIRST_INDEX)
      return logEditorText.firstIndexRange(MAX_FIRST_INDEX);
    change({ ...form, firstIndex: index });
    return '';
  };
  return (
    <OverlayPage title={logEditorText.title} sentence={logEditorText.sentence}>
      <div className={styles.page}>
        <button type="button" className={styles.inShort} onClick={() => lookAt(answers.current!)}>
          {logEditorText.inShort(judgement.answer?.electable)} <span>{logEditorText.why}</span>
        </button>
        <section
          ref={formElement}
          className={styles.form}
          aria-label={logEditorText.title}
          data-many={draft.length >= 7 || undefined}
        >
          <div className={styles.begin}>
            <span aria-hidden="true">{logEditorText.beginWith}</span>
            <span role="group" aria-label={logEditorText.beginWith}>
              {EXAMPLES.map((name) => (
                <Button key={name} onClick={() => change(createEditorForm(exampleDrafts[name]))}>
                  {logEditorText.examples[name]}
                </Button>
              ))}
              <Button onClick={() => change(createEmptyForm(draft.length))}>{logEditorText.emptyLogs}</Button>
            </span>
            <span className={styles.size}>
              <span aria-hidden="true">{logEditorText.servers}</span>
              <ToggleGroup
                label={logEditorText.servers}
                choices={CHOICES}
                value={String(draft.length)}
                onChange={(size) => change(resizeForm(form, Number(size)))}
              />
            </span>
          </div>
          <PasteNotice paste={lastPaste} onChoose={chooseAlternative} />
          <Heads
            firstIndex={firstIndex}
            columns={Math.max(6, ...holders.map(({ log }) => log.length - firstIndex + 1))}
          >
            {holders.map((holder, i) => (
              <ServerRow
                key={holder.id}
                row={draft[i]!}
                holder={holder}
                stretches={judgement.answer?.stretches ?? []}
                firstIndex={firstIndex}
                problem={problems.find(({ server }) => server === holder.id)}
                note={notes[i]!}
                onChange={(changes) => change({ ...form, draft: draft.with(i, { ...draft[i]!, ...changes }) })}
                onPaste={(text, replacesField) => pasteAt(i, text, replacesField)}
              />
            ))}
          </Heads>
          <div className={styles.how}>
            <p>{logEditorText.how}</p>
            <NumberField label={logEditorText.firstIndex} value={firstIndex} onCommit={setFirstIndex} />
          </div>
        </section>
        <LogAnalysis ref={answers} judgement={judgement}>
          {firstIndex > 1 && <p className={styles.notice}>{omittedEntriesText(firstIndex)}</p>}
          {typed > 1 && typed < draft.length && (
            <p className={styles.notice}>
              {logEditorText.empty(
                holders.slice(typed).map(({ id }) => id),
                firstIndex,
              )}
              <Button onClick={() => change(resizeForm(form, typed))}>{logEditorText.onlyTyped(typed)}</Button>
            </p>
          )}
        </LogAnalysis>
        <footer className={styles.foot}>
          <Button
            look="primary"
            unavailable={problems.length > 0}
            aria-describedby="start-note"
            onClick={() => void start(draft, judgement)}
          >
            {logEditorText.start}
          </Button>
          <p id="start-note">
            {problems.length > 0
              ? logEditorText.changeFirst(problems.map(({ server }) => server))
              : logEditorText.startNote(holders.some(({ currentTerm }) => currentTerm > 0))}
          </p>
        </footer>
      </div>
      <AnalysisAnnouncement text={analysisSummary(judgement)} />
    </OverlayPage>
  );
}

function lookAt(section: HTMLElement): void {
  // What cannot come to the top would push the whole page up.
  section.scrollIntoView({ block: 'nearest' });
  section.focus({ preventScroll: true });
}

/** The page goes once the run is there. */
async function start(draft: LogsDraft, { holders }: DraftAnalysis): Promise<void> {
  await actions.startWithLogs(holders.map(({ currentTerm, log }, i) => ({ currentTerm, log, down: draft[i]!.down })));
  actions.setPage('run');
}

/** The rows under their headings. `columns`: entries for which there is room. */
function Heads(props: { readonly firstIndex: number; readonly columns: number; readonly children: React.ReactNode }) {
  const indices = Array.from({ length: props.columns }, (_, i) => props.firstIndex + i);
  return (
    <div style={{ '--columns': props.columns } as React.CSSProperties}>
      <div className={styles.heads} aria-hidden="true">
        <span>{logEditorText.server}</span>
        <span>{logEditorText.terms}</span>
        <span className={styles.cells}>
          {indices.map((index) => (
            <span key={index}>{index}</span>
          ))}
        </span>
        <span>{logEditorText.currentTerm}</span>
        <span>{logEditorText.state}</span>
      </div>
      <ul onKeyDown={move}>{props.children}</ul>
    </div>
  );
}

/** Up and down, and Enter, go from log to log as in a spreadsheet. */
function move(event: KeyboardEvent<HTMLElement>): void {
  const by = { ArrowUp: -1, ArrowDown: 1, Enter: 1 }[event.key];
  const logs = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-log]')];
  const here = logs.indexOf(event.target as HTMLElement);
  if (by === undefined || here < 0) return;
  event.preventDefault();
  logs[here + by]?.focus();
}
