import { useEffect, useRef } from 'react';
import { Button, icons } from '../../../kit/controls/index.ts';
import {
  getStepLimit,
  game,
  deepEqual,
  toRoundQuery,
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
import frame from '../model-checker.module.css';
import styles from './Game.module.css';

/** Shows the level's goal, the run so far, and the steps to choose from. */
export function GameRoundView({ round }: { readonly round: GameRound }) {
  const { levels, search } = useGame();
  // `isBroken` is true once the player's run violates the property. `level.par` is the fewest steps that can do so.
  const { level, on: areAllRulesOn, run, isBroken } = round;
  const number = levels.findIndex(({ rule }) => rule === level.rule) + 1;
  const nextLevel = levels[number];
  const canContinue = !isBroken && getStepsLeft(round) > 0 && round.next.length > 0;
  const heading = describeRound(round);
  const toolbar = useRef<HTMLDivElement>(null);
  // The clicked step's button disappears, so focus the toolbar. Tab then moves to the new choices.
  useEffect(() => {
    if (toolbar.current!.contains(document.activeElement)) return;
    toolbar.current!.focus({ preventScroll: true });
  }, [run]);
  useEffect(() => {
    if (!canContinue) toolbar.current!.parentElement!.firstElementChild!.scrollIntoView({ block: 'nearest' });
  }, [canContinue]);
  return (
    <section className={frame.main} aria-label={gameText.round}>
      <ResultHeading kicker={gameText.kicker(number, round)} {...heading}>
        {isBroken && <RunActions start={toRoundQuery(round).start} run={run} title={gameText.solution(round)} />}
      </ResultHeading>
      <RunPicture run={run} isOpen={!isBroken} board={{ places: getStepLimit(level), par: level.par }} />
      <div
        ref={toolbar}
        className={styles.bar}
        role="group"
        aria-label={canContinue ? gameText.choose(round) : heading.title}
        tabIndex={-1}
      >
        {canContinue && <h3>{gameText.choose(round)}</h3>}
        {isBroken && (
          <Button look="primary" onClick={() => void game.begin(level, true)}>
            {gameText.allOn}
          </Button>
        )}
        {(isBroken || areAllRulesOn) && nextLevel && (
          <Button onClick={() => void game.begin(nextLevel)}>{gameText.nextLevel}</Button>
        )}
        {canContinue && !areAllRulesOn && <Button onClick={game.hint}>{gameText.hint}</Button>}
        <Button unavailable={run.steps.length === 0} onClick={() => void game.undo()}>
          <icons.Undo />
          {gameText.undo}
        </Button>
        <Button unavailable={run.steps.length === 0} onClick={() => void game.begin(level, areAllRulesOn)}>
          {gameText.startOver}
        </Button>
        <p role="status">{search && !areAllRulesOn ? hintText(search) : !isBroken && gameText.within(round)}</p>
      </div>
      {canContinue && (
        <Choices
          key={run.steps.length}
          round={round}
          hint={areAllRulesOn ? undefined : search?.found?.steps[run.steps.length]}
        />
      )}
      {areAllRulesOn && search && <CheckerResult search={search} />}
    </section>
  );
}

/** Returns the server at which a step takes effect. */
const serverOf = ({ choice }: DescribedStep): number =>
  'server' in choice ? choice.server : choice.do === 'send' ? choice.flight.from : choice.flight.to;

function Choices({
  round: { run, next: nextSteps },
  hint,
}: {
  readonly round: GameRound;
  readonly hint: DescribedStep | undefined;
}) {
  const { servers } = run.steps.at(-1)?.after ?? run.before;
  return (
    <div className={frame.groups}>
      {servers.map(({ id }) => (
        <div key={id} role="group" aria-label={gameText.at(id)}>
          <h4>{gameText.at(id)}</h4>
          {nextSteps.every((step) => serverOf(step) !== id) && <p className={styles.idle}>{gameText.idle}</p>}
          {nextSteps
            .filter((step) => serverOf(step) === id)
            .map(({ choice, description }, i) => (
              <Button
                key={i}
                look={deepEqual(choice, hint?.choice) ? 'primary' : 'plain'}
                onClick={() => void game.take(choice)}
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
      <ResultHeading kicker={gameText.checkerResult} title={title} detail={detail} />
      <DepthProgress search={search} />
      <Coverage search={search} />
    </>
  );
}
