import { type KeyboardEvent, useMemo, useRef, useState } from 'react';
import { OverPage } from '../../components/page/OverPage.tsx';
import { Button, NumberField, ToggleGroup } from '../../design/controls/index.ts';
import { MAX_FIRST_INDEX, omittedEntriesText } from '../../narration/log-text.ts';
import { actions, useStore } from '../../store/index.ts';
import { Answers } from './Answers.tsx';
import {
  type Draft,
  emptied,
  examples,
  type Form,
  formWith,
  judge,
  type Judgement,
  keep,
  keptForm,
  resized,
  SIZES,
} from './draft.ts';
import { type Paste, pasteLogs } from './paste.ts';
import { PasteNotice } from './PasteNotice.tsx';
import { ServerRow } from './ServerRow.tsx';
import { Spoken, spokenOf } from './Spoken.tsx';
import { words } from './words.ts';
import styles from './SetLogs.module.css';

const EXAMPLES = Object.keys(examples) as (keyof typeof examples)[];
const CHOICES = Array.from({ length: SIZES.most - SIZES.least + 1 }, (_, i) => String(SIZES.least + i)).map((size) => ({
  value: size,
  label: size,
}));

/** The logs of a figure, typed; the question of the exam, answered; and a run that goes on from there. */
export function SetLogs() {
  const [form, setForm] = useState(() => keptForm(useStore.getState().logsToSet));
  const { draft, firstIndex } = form;
  const [lastPaste, setLastPaste] = useState<Paste | null>(null);
  const judgement = useMemo(() => judge(draft, firstIndex), [draft, firstIndex]);
  const { holders, problems, notes } = judgement;
  const formElement = useRef<HTMLElement>(null);
  const answers = useRef<HTMLElement>(null);
  /** Servers behind the last log that was typed have a vote, too. */
  const typed = draft.findLastIndex(({ text }) => text.trim() !== '') + 1;
  const change = (next: Form, paste: Paste | null = null) => {
    setForm(keep(next));
    actions.setLogsToSet(next.draft.length);
    setLastPaste(paste);
  };
  const pasteAt = (at: number, text: string, replacesField: boolean): boolean => {
    const paste = pasteLogs(form, at, text, replacesField);
    if (paste !== null) change(paste.form, paste);
    return paste !== null;
  };
  const chooseAlternative = (paste: Paste) => {
    change(paste.form, paste);
    // The button that had the focus disappears.
    formElement.current!.querySelector<HTMLElement>('[data-log]')!.focus();
  };
  const setFirstIndex = (index: number): string => {
    if (!Number.isInteger(index) || index < 1 || index > MAX_FIRST_INDEX) return words.firstIndexRange(MAX_FIRST_INDEX);
    change({ ...form, firstIndex: index });
    return '';
  };
  return (
    <OverPage title={words.title} sentence={words.sentence}>
      <div className={styles.page}>
        <button type="button" className={styles.inShort} onClick={() => lookAt(answers.current!)}>
          {words.inShort(judgement.answer?.electable)} <span>{words.why}</span>
        </button>
        <section
          ref={formElement}
          className={styles.form}
          aria-label={words.title}
          data-many={draft.length >= 7 || undefined}
        >
          <div className={styles.begin}>
            <span aria-hidden="true">{words.beginWith}</span>
            <span role="group" aria-label={words.beginWith}>
              {EXAMPLES.map((name) => (
                <Button key={name} onClick={() => change(formWith(examples[name]))}>
                  {words.examples[name]}
                </Button>
              ))}
              <Button onClick={() => change(emptied(draft.length))}>{words.emptyLogs}</Button>
            </span>
            <span className={styles.size}>
              <span aria-hidden="true">{words.servers}</span>
              <ToggleGroup
                label={words.servers}
                choices={CHOICES}
                value={String(draft.length)}
                onChange={(size) => change(resized(form, Number(size)))}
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
            <p>{words.how}</p>
            <NumberField label={words.firstIndex} value={firstIndex} onCommit={setFirstIndex} />
          </div>
        </section>
        <Answers ref={answers} judgement={judgement}>
          {firstIndex > 1 && <p className={styles.notice}>{omittedEntriesText(firstIndex)}</p>}
          {typed > 1 && typed < draft.length && (
            <p className={styles.notice}>
              {words.empty(
                holders.slice(typed).map(({ id }) => id),
                firstIndex,
              )}
              <Button onClick={() => change(resized(form, typed))}>{words.onlyTyped(typed)}</Button>
            </p>
          )}
        </Answers>
        <footer className={styles.foot}>
          <Button
            look="primary"
            unavailable={problems.length > 0}
            aria-describedby="start-note"
            onClick={() => void start(draft, judgement)}
          >
            {words.start}
          </Button>
          <p id="start-note">
            {problems.length > 0
              ? words.changeFirst(problems.map(({ server }) => server))
              : words.startNote(holders.some(({ currentTerm }) => currentTerm > 0))}
          </p>
        </footer>
      </div>
      <Spoken text={spokenOf(judgement)} />
    </OverPage>
  );
}

function lookAt(section: HTMLElement): void {
  // What cannot come to the top would push the whole page up.
  section.scrollIntoView({ block: 'nearest' });
  section.focus({ preventScroll: true });
}

/** The page goes once the run is there. */
async function start(draft: Draft, { holders }: Judgement): Promise<void> {
  await actions.startWithLogs(holders.map(({ currentTerm, log }, i) => ({ currentTerm, log, down: draft[i]!.down })));
  actions.setPage('run');
}

/** The rows under their headings. `columns`: entries for which there is room. */
function Heads(props: { readonly firstIndex: number; readonly columns: number; readonly children: React.ReactNode }) {
  const indices = Array.from({ length: props.columns }, (_, i) => props.firstIndex + i);
  return (
    <div style={{ '--columns': props.columns } as React.CSSProperties}>
      <div className={styles.heads} aria-hidden="true">
        <span>{words.server}</span>
        <span>{words.terms}</span>
        <span className={styles.cells}>
          {indices.map((index) => (
            <span key={index}>{index}</span>
          ))}
        </span>
        <span>{words.currentTerm}</span>
        <span>{words.state}</span>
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
