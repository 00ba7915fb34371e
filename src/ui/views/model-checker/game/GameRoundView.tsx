import { useEffect, useRef } from 'react';
import { Button, icons } from '../../../kit/controls/index.ts';
import {
  getStepLimit,
  game,
  deepEqual,
  toGameRoundRequest,
  type GameRound,
  type ModelCheckState,
  type DescribedStep,
  getStepsLeft,
  useGame,
} from '../../../store/model-checker/index.ts';
import { Coverage, DepthProgress } from '../Coverage.tsx';
import { ResultHeading } from '../ResultHeading.tsx';
import { RunActions } from '../run/RunActions.tsx';
import { RunPicture } from '../run/RunPicture.tsx';
import { describeOutcome } from '../text.ts';
import { hintText, describeRound, gameText } from './text.ts';
import pageStyles from '../model-checker.module.css';
import styles from './Game.module.css';

/**
 * One attempt at a level of the "Break it" game, in which a Raft rule is off and the player picks steps to violate a
 * safety property. Shows the level's goal, the run so far, and the steps to choose from.
 */
export function GameRoundView({ round }: { readonly round: GameRound }) {
  const { levels, search } = useGame();
  const { level, areAllRulesOn, run, violatesProperty } = round;
  const levelNumber = levels.findIndex(({ rule }) => rule === level.rule) + 1;
  const nextLevel = levels[levelNumber];
  const canContinue = !violatesProperty && getStepsLeft(round) > 0 && round.nextSteps.length > 0;
  const heading = describeRound(round);
  const toolbar = useRef<HTMLDivElement>(null);
  // The clicked step's button disappears, so focus the toolbar. Tab then moves to the new choices.
  useEffect(() => {
    if (toolbar.current!.contains(document.activeElement)) return;
    toolbar.current!.focus({ preventScroll: true });
  }, [run]);
  // When the attempt ends, bring the heading with the result into view.
  useEffect(() => {
    if (!canContinue) toolbar.current!.parentElement!.firstElementChild!.scrollIntoView({ block: 'nearest' });
  }, [canContinue]);
  return (
    <section className={pageStyles.main} aria-label={gameText.round}>
      <ResultHeading overline={gameText.levelOverline(levelNumber, round)} {...heading}>
        {violatesProperty && (
          <RunActions start={toGameRoundRequest(round).start} run={run} title={gameText.solution(round)} />
        )}
      </ResultHeading>
      <RunPicture
        run={run}
        mayHaveMoreSteps={!violatesProperty}
        gameLayout={{ slotCount: getStepLimit(level), par: level.shortestStepCount }}
      />
      <div
        ref={toolbar}
        className={styles.bar}
        role="group"
        aria-label={canContinue ? gameText.chooseStep(round) : heading.title}
        tabIndex={-1}
      >
        {canContinue && <h3>{gameText.chooseStep(round)}</h3>}
        {violatesProperty && (
          <Button variant="primary" onClick={() => void game.startLevel(level, /* areAllRulesOn */ true)}>
            {gameText.tryWithAllRulesOn}
          </Button>
        )}
        {(violatesProperty || areAllRulesOn) && nextLevel && (
          <Button onClick={() => void game.startLevel(nextLevel)}>{gameText.nextLevel}</Button>
        )}
        {canContinue && !areAllRulesOn && <Button onClick={game.requestHint}>{gameText.hint}</Button>}
        <Button unavailable={run.steps.length === 0} onClick={() => void game.undo()}>
          <icons.Undo />
          {gameText.undo}
        </Button>
        <Button unavailable={run.steps.length === 0} onClick={() => void game.startLevel(level, areAllRulesOn)}>
          {gameText.startOver}
        </Button>
        <p role="status">{search && !areAllRulesOn ? hintText(search) : !violatesProperty && gameText.bounds(round)}</p>
      </div>
      {canContinue && (
        <Choices
          key={run.steps.length}
          round={round}
          hint={areAllRulesOn ? undefined : search?.foundRun?.steps[run.steps.length]}
        />
      )}
      {areAllRulesOn && search && <CheckerResult search={search} />}
    </section>
  );
}

/** Returns the server at which a step takes effect. */
const serverOf = ({ choice }: DescribedStep): number =>
  'server' in choice ? choice.server : choice.do === 'send' ? choice.rpc.from : choice.rpc.to;

function Choices({
  round: { run, nextSteps },
  hint,
}: {
  readonly round: GameRound;
  readonly hint: DescribedStep | undefined;
}) {
  const { servers } = run.steps.at(-1)?.clusterAfter ?? run.clusterBefore;
  return (
    <div className={pageStyles.groups}>
      {servers.map(({ id }) => (
        <div key={id} role="group" aria-label={gameText.stepsAtServer(id)}>
          <h4>{gameText.stepsAtServer(id)}</h4>
          {nextSteps.every((step) => serverOf(step) !== id) && (
            <p className={styles.idle}>{gameText.noStepsAtServer}</p>
          )}
          {nextSteps
            .filter((step) => serverOf(step) === id)
            .map(({ choice, description }, i) => (
              <Button
                key={i}
                variant={deepEqual(choice, hint?.choice) ? 'primary' : 'plain'}
                onClick={() => void game.takeStep(choice)}
              >
                {deepEqual(choice, hint?.choice) ? `${gameText.hint}: ${description}` : description}
              </Button>
            ))}
        </div>
      ))}
    </div>
  );
}

/** With all rules on, shows the model checker's search of every run that the player could try. */
function CheckerResult({ search }: { readonly search: ModelCheckState }) {
  const { title, detail } = describeOutcome(search);
  return (
    <>
      <ResultHeading overline={gameText.checkerResult} title={title} detail={detail} />
      <DepthProgress search={search} />
      <Coverage search={search} />
    </>
  );
}
