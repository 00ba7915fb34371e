import { Button } from '../../design/controls/index.ts';
import { boundsText } from '../../questions/bounds.ts';
import { type Answer, asking, isSame, queryOf, useAnswers, useAsking } from '../../store/asking/index.ts';
import { Coverage, Depth } from './Coverage.tsx';
import { Heading } from './Heading.tsx';
import { offersFor } from './offers.ts';
import { RunActs } from './run/RunActs.tsx';
import { RunPicture } from './run/RunPicture.tsx';
import { countsText, outcomeOf, queryText, words } from './words.ts';
import styles from './Asking.module.css';

const useAnswer = (id: number): Answer | undefined =>
  useAnswers(({ answers }) => answers.find((answer) => answer.id === id));

/** A search while it runs, and how it has ended. */
export function ShownAnswer({ id }: { readonly id: number }) {
  const answer = useAnswer(id);
  const form = useAsking((state) => state.form);
  if (answer === undefined) return null;
  const { query, found, phase } = answer;
  const { start } = query;
  const { title, detail } = outcomeOf(answer);
  return (
    <>
      <Heading kicker={queryText(query)} title={title} detail={detail}>
        {found && found.steps.length > 0 ? (
          <RunActs start={start} run={found} title={queryText(query)} />
        ) : (
          <div className={styles.acts}>
            {/* By place, so that the focus stays where Stop becomes Go on. */}
            {offersFor(answer).map(({ label, act }, i) => (
              <Button key={i} onClick={act}>
                {label}
              </Button>
            ))}
          </div>
        )}
      </Heading>
      {form && !isSame(queryOf(form), query) && <p className={styles.old}>{words.old}</p>}
      {found && (
        <>
          <RunPicture run={found} />
          <div className={styles.counts}>
            <p>
              {countsText(answer)}. Bounds: {boundsText(query.bounds)}. {answer.assumes.join(' ')}
            </p>
            {start.kind === 'rule' && !start.on && (
              <Button onClick={() => void asking.ask({ start: { ...start, on: true } })}>{words.withRule}</Button>
            )}
          </div>
        </>
      )}
      {!found && phase !== 'failed' && (
        <>
          <Depth search={answer} />
          <Coverage search={answer} />
        </>
      )}
    </>
  );
}

/** The ending is said aloud, the counts are not. */
export function SpokenEnding({ id }: { readonly id: number }) {
  const answer = useAnswer(id);
  const outcome = answer && outcomeOf(answer);
  return (
    <p role="status" className="visually-hidden">
      {outcome &&
        (outcome.kind === 'searching'
          ? words.searching
          : `${queryText(answer.query)} ${outcome.title} ${outcome.detail}`)}
    </p>
  );
}
