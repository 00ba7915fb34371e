import { useEffect } from 'react';
import { Page } from '../../../components/page/Page.tsx';
import { PageLoadStatus } from '../../../components/page/PageLoadStatus.tsx';
import { game, useGame } from '../../../store/model-checker/index.ts';
import { GameRoundView } from './GameRoundView.tsx';
import { gameText } from './text.ts';
import pageStyles from '../model-checker.module.css';
import styles from './Game.module.css';

/**
 * The "Break it" page: the list of levels and the current round. Each level turns off one rule, and its par is the
 * number of steps in the shortest solution.
 */
export function Game() {
  useEffect(() => {
    void game.enter();
    return game.leave;
  }, []);
  const { levels, round, scores, problem } = useGame();
  return (
    <Page
      title={gameText.title}
      header={{ sentence: gameText.subtitle, parent: 'practice' }}
      className={pageStyles.toolPage}
    >
      {round === null || problem !== '' ? (
        <PageLoadStatus text={problem || gameText.loading} failed={problem !== ''} onRetry={() => void game.enter()} />
      ) : (
        <div className={pageStyles.page}>
          <ol className={styles.levels} aria-label={gameText.levels}>
            {levels.map((level, i) => {
              const score = scores[level.rule];
              return (
                <li key={level.rule}>
                  <button
                    type="button"
                    aria-current={level.rule === round.level.rule}
                    data-solved={score && ''}
                    onClick={() => void game.startLevel(level)}
                  >
                    <b>{i + 1}</b> <span>{gameText.level(level)}</span>{' '}
                    <small>
                      {gameText.par(level)}
                      {score && ` · ${gameText.score(score)}`}
                    </small>
                  </button>
                </li>
              );
            })}
          </ol>
          <GameRoundView round={round} />
        </div>
      )}
    </Page>
  );
}
