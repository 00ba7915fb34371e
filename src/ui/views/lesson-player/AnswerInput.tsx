/** Where the answer is given; what can be clicked on the picture can be pressed here too. */
import { range } from 'd3';
import { type ReactNode, useEffect } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { MessageGlyph } from '../../kit/glyphs/index.ts';
import { termColorSlot } from '../../kit/term-colors.ts';
import type { AnswerPrompt } from '../../../content/lessons/types.ts';
import { actions, type Selection, useStore, type State } from '../../store/index.ts';
import {
  isSameMessageRef,
  allowsSeveralServers,
  selectableMessages,
  messageRefOf,
  toggleServerInAnswer,
} from '../../components/question/answers.ts';
import { OptionCards } from '../../components/question/OptionCards.tsx';
import { questionText } from '../../components/question/text.ts';
import { inFlightMessageLabel } from '../../components/text/message-labels.ts';
import { LogAnswerField, NumberAnswerField } from './typed-answers.tsx';
import { lessonPlayerText } from './text.ts';
import styles from './AnswerInput.module.css';

const selectDraft = ({ lesson }: State) => lesson?.draft ?? null;
const selectSize = (state: State) => state.size;

export function AnswerInput({ prompt, lettered }: { readonly prompt: AnswerPrompt; readonly lettered: boolean }) {
  usePicking(prompt);
  const draft = useStore(selectDraft);
  switch (prompt.kind) {
    case 'choice': {
      const chosen = draft?.kind === 'choice' ? draft.option : -1;
      return <OptionCards options={prompt.answers} chosen={chosen} lettered={lettered} onChoose={chooseOption} />;
    }
    case 'server':
      return <Servers several={allowsSeveralServers(prompt)} />;
    case 'message':
      return <Messages />;
    case 'entry':
      return <Entries />;
    case 'log':
      return <LogAnswerField key={prompt.server} server={prompt.server} right={prompt.right} />;
    case 'number':
      return <NumberAnswerField unit={prompt.unit} />;
  }
}

const NONE: Selection = { kind: 'none' };

/**
 * Whatever the reader selects on the picture, by pointer or by key, while it is asked for is the answer. It is taken out
 * of the selection, so that the next click on it is another one.
 */
function usePicking(prompt: AnswerPrompt): void {
  useEffect(() => {
    if (useStore.getState().selection.kind !== 'none') actions.select(NONE);
    return useStore.subscribe(({ selection }, before) => {
      if (selection !== before.selection && pick(prompt, selection)) actions.select(NONE);
    });
  }, [prompt]);
}

function pick(prompt: AnswerPrompt, selection: Selection): boolean {
  const { messages } = useStore.getState();
  if (prompt.kind === 'server' && selection.kind === 'server') {
    chooseServer(selection.server, allowsSeveralServers(prompt));
    return true;
  }
  if (prompt.kind === 'entry' && selection.kind === 'entry') {
    actions.draftAnswer({ kind: 'entry', server: selection.server, index: selection.index });
    return true;
  }
  const message = selection.kind === 'message' && messages.find(({ id }) => id === selection.message);
  if (prompt.kind !== 'message' || !message) return false;
  actions.draftAnswer({ kind: 'message', message: messageRefOf(message) });
  return true;
}

const chooseServer = (id: number, several: boolean) =>
  actions.draftAnswer(toggleServerInAnswer(selectDraft(useStore.getState()), id, several));
const chooseOption = (option: number) => actions.draftAnswer({ kind: 'choice', option });

/** What there is to press, under a line that says how. */
function Things(props: { readonly how: string; readonly inRow?: boolean; readonly children: ReactNode }) {
  return (
    <>
      <p className={styles.how}>{props.how}</p>
      <div role="group" aria-label={questionText.options} className={props.inRow ? styles.row : styles.column}>
        {props.children}
      </div>
    </>
  );
}

/** The servers in a row; those on the picture do the same. */
function Servers({ several }: { readonly several: boolean }) {
  const size = useStore(selectSize);
  const draft = useStore(selectDraft);
  const chosen = draft?.kind === 'server' ? draft.servers : [];
  return (
    <Things how={lessonPlayerText.servers(several)} inRow>
      {range(1, size + 1).map((id) => (
        <Button
          key={id}
          className={styles.thing}
          aria-pressed={chosen.includes(id)}
          onClick={() => chooseServer(id, several)}
        >
          {lessonPlayerText.server(id)}
        </Button>
      ))}
    </Things>
  );
}

/** The messages in flight by name. */
function Messages() {
  const messages = selectableMessages(useStore((state) => state.messages));
  const draft = useStore(selectDraft);
  return (
    <Things how={messages.length === 0 ? lessonPlayerText.noMessages : lessonPlayerText.messages}>
      {messages.map((one) => {
        const message = messageRefOf(one);
        return (
          <Button
            key={one.id}
            className={styles.thing}
            aria-pressed={draft?.kind === 'message' && isSameMessageRef(draft.message, message)}
            onClick={() => actions.draftAnswer({ kind: 'message', message })}
          >
            <MessageGlyph kind={one.kind} term={one.term} count={one.count} size={24} />
            {lessonPlayerText.flight(inFlightMessageLabel(one), one.from, one.to)}
          </Button>
        );
      })}
    </Things>
  );
}

const entriesOf = ({ rows, entries }: State['logs'], server: number) =>
  [...(rows[server] ?? [])].flatMap((place) => entries[place] ?? []);

/** The logs as small cells, a row for each server. */
function Entries() {
  const size = useStore(selectSize);
  const logs = useStore((state) => state.logs);
  const draft = useStore(selectDraft);
  return (
    <Things how={logs.longest === 0 ? lessonPlayerText.noEntries : lessonPlayerText.entries}>
      {range(1, size + 1).map((server) => (
        <div key={server} className={styles.log}>
          <b>{lessonPlayerText.server(server)}</b>
          {entriesOf(logs, server).map(({ index, term, command }) => (
            <button
              key={index}
              type="button"
              className={styles.cell}
              data-term={termColorSlot(term)}
              aria-label={lessonPlayerText.entry(server, index, term, command)}
              aria-pressed={draft?.kind === 'entry' && draft.server === server && draft.index === index}
              onClick={() => actions.draftAnswer({ kind: 'entry', server, index })}
            >
              {term}
            </button>
          ))}
        </div>
      ))}
    </Things>
  );
}
