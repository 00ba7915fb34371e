import { type ReactNode, useId } from 'react';
import { whyNotJudged } from '../../../questions/judged.ts';
import { questionText } from '../../../questions/words.ts';
import { asking, type ClusterState, type Form, type Question } from '../../../store/asking/index.ts';
import { catalog } from '../../../store/index.ts';
import { Options, Select, Whole } from './fields.tsx';
import { OtherQuestion } from './OtherQuestion.tsx';
import { words } from './words.ts';
import styles from './Form.module.css';

const WAYS = catalog.ways.filter(({ id }) => whyNotJudged({ kind: 'staleRead', way: id }) === null);

/** The row that a question stands in. */
function rowOf(question: Question): string {
  if (question.kind === 'wins' && question.lacking !== undefined) return 'lacking';
  return ['breaks', 'condition', 'expect'].includes(question.kind) ? 'other' : question.kind;
}

/** The questions that are asked most, each with its fields, and one row for all the others. */
export function Questions({ form: { question, cluster } }: { readonly form: Form }) {
  const name = useId();
  const { index, server } = subjectsOf(question, cluster);
  const row = (own: Question, text: ReactNode = questionText(own)) => {
    const isChosen = rowOf(own) === rowOf(question);
    return (
      <label className={styles.question}>
        <input
          type="radio"
          name={name}
          aria-label={typeof text === 'string' ? text : questionText(own)}
          checked={isChosen}
          onChange={() => void asking.setQuestion(own)}
        />
        {text}
      </label>
    );
  };
  const entryField = (label: string, about: (index: number) => Question) => (
    <Whole
      label={label}
      value={index}
      min={1}
      max={cluster.longest}
      onChange={(to) => void asking.setQuestion(about(to))}
    />
  );
  const serverField = (about: (server: number) => Question) => (
    <Select label={words.server} value={String(server)} onChange={(to) => void asking.setQuestion(about(Number(to)))}>
      <Options of={cluster.servers.map(({ id }) => [String(id), `S${id}`])} />
    </Select>
  );
  const lost = (index: number): Question => ({ kind: 'entryLost', index });
  const wins = (server: number): Question => ({ kind: 'wins', server });
  const lacks = (server: number, lacking = index): Question => ({ kind: 'wins', server, lacking });
  return (
    <fieldset>
      <legend>{words.question}</legend>
      {(question.kind === 'logs' || question.kind === 'claim') && row(question)}
      {row({ kind: 'committedLost' })}
      {cluster.longest > 0 && row(lost(index), <>Can entry {entryField(words.entry, lost)} still be lost?</>)}
      {row(wins(server), <>Can {serverField(wins)} still win an election?</>)}
      {cluster.longest > 0 &&
        row(
          lacks(server),
          <>
            Can {serverField(lacks)} win without entry {entryField(words.lacking, (to) => lacks(server, to))}?
          </>,
        )}
      {row({ kind: 'staleRead' })}
      {question.kind === 'staleRead' && (
        <div className={styles.other}>
          <Select
            label={words.way}
            value={question.way ?? ''}
            onChange={(to) => {
              const way = WAYS.find(({ id }) => id === to)?.id;
              void asking.setQuestion({ kind: 'staleRead', ...(way && { way }) });
            }}
          >
            <option value="">{words.usualWay}</option>
            <Options of={WAYS.map(({ id, how }) => [id, how])} />
          </Select>
        </div>
      )}
      {row({ kind: 'breaks', property: 'any' }, words.other)}
      {rowOf(question) === 'other' && <OtherQuestion question={question} size={cluster.servers.length} />}
    </fieldset>
  );
}

/** What the fields stand at: as in the question, else the last entry and a server that does not lead. */
function subjectsOf(
  question: Question,
  { servers, longest }: ClusterState,
): { readonly index: number; readonly server: number } {
  if (question.kind === 'wins') return { index: question.lacking ?? longest, server: question.server };
  const server = servers.find(({ role }) => role !== 'leader')?.id ?? 1;
  return { index: question.kind === 'entryLost' ? question.index : longest, server };
}
