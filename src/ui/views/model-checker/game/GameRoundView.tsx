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

/** The goal, the run so far, and the steps to choose from. */
export function GameRoundView({ round }: { readonly round: GameRound }) {
  const { levels, search } = useGame();
  const { level, on, run, isBroken } = round;
  const number = levels.findIndex(({ rule }) => rule === level.rule) + 1;
  const nextLevel = levels[number];
  const goesOn = !isBroken && getStepsLeft(round) > 0 && round.next.length > 0;
  const standing = describeRound(round);
  const bar = useRef<HTMLDivElement>(null);
  // The button of a step goes with it: Tab leads on from just before the next ones.
  useEffect(() => {
    if (bar.current!.contains(document.activeElement)) return;
    bar.current!.focus({ preventScroll: true });
  }, [run]);
  useEffect(() => {
    if (!goesOn) bar.current!.parentElement!.firstElementChild!.scrollIntoView({ block: 'nearest' });
  }, [goesOn]);
  return (
    <section className={frame.main} aria-label={gameText.round}>
      <ResultHeading kicker={gameText.kicker(number, round)} {...standing}>
        {isBroken && <RunActions start={toRoundQuery(round).start} run={run} title={gameText.solution(round)} />}
      </ResultHeading>
      <RunPicture run={run} isOpen={!isBroken} board={{ places: getStepLimit(level), par: level.par }} />
      <div
        ref={bar}
        className={styles.bar}
        role="group"
        aria-label={goesOn ? gameText.choose(round) : standing.title}
        tabIndex={-1}
      >
        {goesOn && <h3>{gameText.choose(round)}</h3>}
        {isBroken && (
          <Button look="primary" onClick={() => void game.begin(level, true)}>
            {gameText.allOn}
          </Button>
        )}
        {(isBroken || on) && nextLevel && (
          <Button onClick={() => void game.begin(nextLevel)}>{gameText.nextLevel}</Button>
        )}
        {goesOn && !on && <Button onClick={game.hint}>{gameText.hint}</Button>}
        <Button unavailable={run.steps.length === 0} onClick={() => void game.undo()}>
          <icons.Undo />
          {gameText.undo}
        </Button>
        <Button unavailable={run.steps.length === 0} onClick={() => void game.begin(level, on)}>
          {gameText.startOver}
        </Button>
        <p role="status">{search && !on ? hintText(search) : !isBroken && gameText.within(round)}</p>
      </div>
      {goesOn && (
        <Choices key={run.steps.length} round={round} hint={on ? undefined : search?.found?.steps[run.steps.length]} />
      )}
      {on && search && <Tried search={search} />}
    </section>
  );
}

/** Where a step takes effect. */
const placeOf = ({ choice }: DescribedStep): number =>
  'server' in choice ? choice.server : choice.do === 'send' ? choice.flight.from : choice.flight.to;

function Choices({
  round: { run, next },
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
          {next.every((step) => placeOf(step) !== id) && <p className={styles.idle}>{gameText.idle}</p>}
          {next
            .filter((step) => placeOf(step) === id)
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

/** With all rules on, the search tries whatever the reader could. */
function Tried({ search }: { readonly search: ModelCheckState }) {
  const { title, detail } = describeOutcome(search);
  return (
    <>
      <ResultHeading kicker={gameText.checkerResult} title={title} detail={detail} />
      <DepthProgress search={search} />
      <Coverage search={search} />
    </>
  );
}
