import { type ReactNode, use, useRef, useState } from 'react';
import { ESSAY_RULES, FINAL_BOUNDS, FINAL_STATE_COUNT } from '../../../content/essay/rules.ts';
import type { SaleView, SearchProgress } from '../../../workers/essay/protocol.ts';
import { RuleCard } from '../../components/rule-card/RuleCard.tsx';
import { Banner } from './Banner.tsx';
import { EssayContext } from './context.ts';
import { RunPlayer } from './RunPlayer.tsx';
import { limitsText, MESSAGE_LIMIT, movesText } from './text.ts';

const LIMITS = `three servers, up to ${limitsText({ bounds: FINAL_BOUNDS })}`;

/** The finished card. Turning off a rule starts a search. */
export function Checker(): ReactNode {
  const { api } = use(EssayContext);
  const [offIndexes, setOffIndexes] = useState<readonly number[]>([]);
  const [progress, setProgress] = useState<SearchProgress & { readonly view?: SaleView }>();
  const latestId = useRef(0);
  async function search(indexes: readonly number[]): Promise<void> {
    const id = ++latestId.current;
    const disabledRules = indexes.flatMap((i) => ESSAY_RULES[i]!.disabledRules);
    setOffIndexes(indexes);
    setProgress({ stateCount: 0, isDone: false });
    for (let isDone = false; !isDone;) {
      const next = await api.search({ id, disabledRules, bounds: FINAL_BOUNDS });
      const view =
        next.attack && (await api.getView({ board: next.attack, moves: next.attack.solution, erasedSince: 0 }));
      if (id !== latestId.current) return;
      setProgress({ ...next, ...(view && { view }) });
      isDone = next.isDone;
    }
  }
  const start = (indexes: readonly number[]): void => void search(indexes).catch(() => undefined);
  const { stateCount = FINAL_STATE_COUNT, isDone = true, attack, view } = progress ?? {};
  const states = `${stateCount.toLocaleString('en-US')} states`;
  const title = !isDone
    ? 'The checker is searching…'
    : attack
      ? `The checker sells a seat twice, in ${movesText(attack.solution.length)}`
      : 'With all six rules, the checker finds no way to sell a seat twice';
  const columns = [
    {
      title: 'In Figure 2',
      cells: ESSAY_RULES.map(({ formula, source }) => (
        <span key={formula} className="formula">
          <b translate="no">{formula}</b> <small>{`Under ${source}`}</small>
        </span>
      )),
    },
    {
      title: 'Attack without it',
      cells: ESSAY_RULES.map(({ attackLength }, i) => (
        <button
          key={i}
          type="button"
          className="attack"
          aria-description={`Find the attack without rule ${i + 1}`}
          onClick={() => start([i])}
        >
          <span className="narrow">Attack without it: </span>
          {movesText(attackLength)}
        </button>
      )),
    },
    {
      title: 'Rule',
      cells: ESSAY_RULES.map((_, i) => (
        <label key={i} className="switch">
          <input
            type="checkbox"
            checked={!offIndexes.includes(i)}
            onChange={({ target }) =>
              start(target.checked ? offIndexes.filter((other) => other !== i) : [...offIndexes, i])
            }
          />
          <span className="visually-hidden">{`Rule ${i + 1} `}</span>
          {offIndexes.includes(i) ? 'Off' : 'On'}
        </label>
      )),
    },
  ];
  return (
    <>
      <RuleCard rules={ESSAY_RULES} columns={columns} />
      {/* The result can be far below the rule that was turned off, so this stays in view. */}
      <p className="search-status" role="status" data-active={progress && ''}>
        {progress &&
          (!isDone
            ? 'Searching…'
            : attack
              ? `Found an attack of ${movesText(attack.solution.length)}.`
              : 'No attack found.')}
        {progress && isDone && <a href="#result">Show the result</a>}
      </p>
      <div id="result">
        {attack && view ? (
          <RunPlayer key={attack.disabledRules.join()} board={attack} title={title} firstView={view} />
        ) : (
          <div className="frame">
            <Banner
              tone={isDone ? 'holds' : undefined}
              title={title}
              note={`${progress ? 'Your device has' : 'It'} explored ${states}: ${LIMITS}. ${MESSAGE_LIMIT}`}
            />
            <div className="foot">
              <p>{isDone && 'That is evidence, within those limits. The paper argues the general case in §5.4.3.'}</p>
              <button type="button" onClick={() => start(offIndexes)}>
                Run it on my device
              </button>
            </div>
          </div>
        )}
      </div>
    </>
  );
}
