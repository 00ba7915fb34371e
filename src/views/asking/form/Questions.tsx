import { type ReactNode, useId } from 'react';
import { whyNotJudged } from '../../../questions/judged.ts';
import type { EntryQuestion } from '../../../questions/types.ts';
import { questionText } from '../../../questions/words.ts';
import { asking, type ClusterState, type Form, type Question } from '../../../store/asking/index.ts';
import { catalog } from '../../../store/index.ts';
import { Options, Select, Whole } from './fields.tsx';
import { OtherQuestion } from './OtherQuestion.tsx';
import { words } from './words.ts';
import styles from './Form.module.css';

const WAYS = catalog.ways.filter(({ id }) => whyNotJudged({ kind: 'staleRead', way: id }) === null);

const isAboutEntry = (question: Question): question is EntryQuestion => question.kind in words.outcomes;

/** The row that a question stands in. */
function rowOf(question: Question): string {
  if (question.kind === 'wins' && question.lacking !== undefined) return 'lacking';
  if (isAboutEntry(question)) return 'entry';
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
  const outcome = isAboutEntry(question) ? question.kind : 'entryLost';
  const term = termIn(question);
  /** Keeps the chosen term if possible. Undefined where all logs agree at the index. */
  const termFor = (at: number): number | undefined => {
    const terms = termsAt(cluster, at);
    return terms.length > 1 ? (terms.find((one) => at === index && one === term) ?? terms[0]) : undefined;
  };
  const entry = (index: number, kind = outcome): Question => {
    const term = termFor(index);
    return { kind, index, ...(term && { term }) };
  };
  const wins = (server: number): Question => ({ kind: 'wins', server });
  const lacks = (server: number, lacking = index): Question => {
    const lackingTerm = termFor(lacking);
    return { kind: 'wins', server, lacking, ...(lackingTerm && { lackingTerm }) };
  };
  const outcomeField = (
    <Select
      label={words.outcome}
      value={outcome}
      onChange={(to) => void asking.setQuestion(entry(index, to as EntryQuestion['kind']))}
    >
      <Options of={Object.entries(words.outcomes)} />
    </Select>
  );
  const termField = (withTerm: (term: number) => Question) =>
    termFor(index) !== undefined && (
      <div className={styles.other}>
        <Select
          label={words.whichEntry}
          value={String(term)}
          onChange={(to) => void asking.setQuestion(withTerm(Number(to)))}
        >
          <Options of={termsAt(cluster, index).map((one) => [String(one), words.ofTerm(one)])} />
        </Select>
      </div>
    );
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
      {cluster.longest > 0 &&
        row(
          entry(index),
          <>
            Can entry {entryField(words.entry, entry)} be {outcomeField}?
          </>,
        )}
      {isAboutEntry(question) && termField((term) => ({ ...question, term }))}
      {row(wins(server), <>Can {serverField(wins)} still win an election?</>)}
      {cluster.longest > 0 &&
        row(
          lacks(server),
          <>
            Can {serverField(lacks)} win without entry {entryField(words.lacking, (to) => lacks(server, to))}?
          </>,
        )}
      {question.kind === 'wins' &&
        question.lacking !== undefined &&
        termField((lackingTerm) => ({ ...question, lackingTerm }))}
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

function termIn(question: Question): number | undefined {
  if (question.kind === 'wins') return question.lackingTerm;
  return isAboutEntry(question) ? question.term : undefined;
}

/** What the fields stand at: as in the question, else the last entry and a server that does not lead. */
function subjectsOf(
  question: Question,
  { servers, longest }: ClusterState,
): { readonly index: number; readonly server: number } {
  if (question.kind === 'wins') return { index: question.lacking ?? longest, server: question.server };
  const server = servers.find(({ role }) => role !== 'leader')?.id ?? 1;
  return { index: isAboutEntry(question) ? question.index : longest, server };
}
