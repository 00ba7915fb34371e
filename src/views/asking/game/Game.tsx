import { useEffect } from 'react';
import { OverPage, Waiting } from '../../../components/page/OverPage.tsx';
import { ruleOff } from '../../../narration/rulesOff.ts';
import { game, useGame } from '../../../store/asking/index.ts';
import { OpenRound } from './OpenRound.tsx';
import { words } from './words.ts';
import frame from '../Asking.module.css';
import styles from './Game.module.css';

/** The levels, and the one that is played. */
export function Game() {
  useEffect(() => {
    void game.enter();
    return game.leave;
  }, []);
  const { levels, round, scores, problem } = useGame();
  return (
    <OverPage title={words.title} sentence={words.sentence}>
      {round === null || problem !== '' ? (
        <Waiting text={problem || words.loading} failed={problem !== ''} onAgain={() => void game.enter()} />
      ) : (
        <div className={frame.page}>
          <ol className={styles.levels} aria-label={words.levels}>
            {levels.map((level, i) => {
              const { rule, short } = ruleOff(level.rule);
              const score = scores[level.rule];
              return (
                <li key={level.rule}>
                  <button
                    type="button"
                    aria-current={level.rule === round.level.rule}
                    data-solved={score && ''}
                    onClick={() => void game.begin(level)}
                  >
                    <b>{i + 1}</b>{' '}
                    <span>
                      {rule}, {short}
                    </span>{' '}
                    <small>
                      {words.par(level)}
                      {score && ` · ${words.score(score)}`}
                    </small>
                  </button>
                </li>
              );
            })}
          </ol>
          <OpenRound round={round} />
        </div>
      )}
    </OverPage>
  );
}
