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
export function Questions({ form: { start, question, cluster } }: { readonly form: Form }) {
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
  const lost = (index: number): Question => {
    const [term, other] = termsAt(cluster, index);
    return { kind: 'entryLost', index, ...(term && other && { term }) };
  };
  const terms = termsAt(cluster, index);
  const wins = (server: number): Question => ({ kind: 'wins', server });
  const lacks = (server: number, lacking = index): Question => ({ kind: 'wins', server, lacking });
  return (
    <fieldset>
      <legend>{words.question}</legend>
      {start.kind === 'claim' && row({ kind: 'claim', claim: start.claim })}
      {start.kind === 'logs' && (
        <>
          {row({ kind: 'logs', logs: start.logs })}
          <ul className={styles.other}>
            {start.logs.map((log, i) => (
              <li key={i} className="mono">
                {words.wanted(i + 1, log)}
              </li>
            ))}
          </ul>
        </>
      )}
      {row({ kind: 'committedLost' })}
      {cluster.longest > 0 && row(lost(index), <>Can entry {entryField(words.entry, lost)} still be lost?</>)}
      {question.kind === 'entryLost' && terms.length > 1 && (
        <div className={styles.other}>
          <Select
            label={words.whichEntry}
            value={String(question.term)}
            onChange={(to) => void asking.setQuestion({ ...question, term: Number(to) })}
          >
            <Options of={terms.map((term) => [String(term), words.ofTerm(term)])} />
          </Select>
        </div>
      )}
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

/** Where logs differ, an index alone names no entry. */
function termsAt({ servers }: ClusterState, index: number): readonly number[] {
  return [...new Set(servers.flatMap(({ entries }) => entries.find((entry) => entry.index === index)?.term ?? []))];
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
