import { useEffect, useRef } from 'react';
import { Button, icons } from '../../../design/controls/index.ts';
import {
  allowedIn,
  game,
  isSame,
  queryIn,
  type Round,
  type SearchState,
  type Step,
  stepsLeft,
  useGame,
} from '../../../store/asking/index.ts';
import { Coverage, Depth } from '../Coverage.tsx';
import { Heading } from '../Heading.tsx';
import { RunActs } from '../run/RunActs.tsx';
import { RunPicture } from '../run/RunPicture.tsx';
import { outcomeOf } from '../words.ts';
import { hintText, standingOf, words } from './words.ts';
import frame from '../Asking.module.css';
import styles from './Game.module.css';

/** The goal, the run so far, and the steps to choose from. */
export function OpenRound({ round }: { readonly round: Round }) {
  const { levels, search } = useGame();
  const { level, on, run, isBroken } = round;
  const number = levels.findIndex(({ rule }) => rule === level.rule) + 1;
  const nextLevel = levels[number];
  const goesOn = !isBroken && stepsLeft(round) > 0 && round.next.length > 0;
  const standing = standingOf(round);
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
    <section className={frame.main} aria-label={words.round}>
      <Heading kicker={words.kicker(number, round)} {...standing}>
        {isBroken && <RunActs start={queryIn(round).start} run={run} title={words.solution(round)} />}
      </Heading>
      <RunPicture run={run} isOpen={!isBroken} board={{ places: allowedIn(level), par: level.par }} />
      <div
        ref={bar}
        className={styles.bar}
        role="group"
        aria-label={goesOn ? words.choose(round) : standing.title}
        tabIndex={-1}
      >
        {goesOn && <h3>{words.choose(round)}</h3>}
        {isBroken && (
          <Button look="primary" onClick={() => void game.begin(level, true)}>
            {words.allOn}
          </Button>
        )}
        {(isBroken || on) && nextLevel && <Button onClick={() => void game.begin(nextLevel)}>{words.nextLevel}</Button>}
        {goesOn && !on && <Button onClick={game.hint}>{words.hint}</Button>}
        <Button unavailable={run.steps.length === 0} onClick={() => void game.takeBack()}>
          <icons.Undo />
          {words.takeBack}
        </Button>
        <Button unavailable={run.steps.length === 0} onClick={() => void game.begin(level, on)}>
          {words.anew}
        </Button>
        <p role="status">{search && !on ? hintText(search) : !isBroken && words.within(round)}</p>
      </div>
      {goesOn && (
        <Choices key={run.steps.length} round={round} hint={on ? undefined : search?.found?.steps[run.steps.length]} />
      )}
      {on && search && <Tried search={search} />}
    </section>
  );
}

/** Where a step takes effect. */
const placeOf = ({ choice }: Step): number =>
  'server' in choice ? choice.server : choice.do === 'send' ? choice.flight.from : choice.flight.to;

function Choices({ round: { run, next }, hint }: { readonly round: Round; readonly hint: Step | undefined }) {
  const { servers } = run.steps.at(-1)?.after ?? run.before;
  return (
    <div className={frame.groups}>
      {servers.map(({ id }) => (
        <div key={id} role="group" aria-label={words.at(id)}>
          <h4>{words.at(id)}</h4>
          {next.every((step) => placeOf(step) !== id) && <p className={styles.idle}>{words.idle}</p>}
          {next
            .filter((step) => placeOf(step) === id)
            .map(({ choice, says }, i) => (
              <Button
                key={i}
                look={isSame(choice, hint?.choice) ? 'primary' : 'plain'}
                onClick={() => void game.take(choice)}
              >
                {isSame(choice, hint?.choice) ? `${words.hint}: ${says}` : says}
              </Button>
            ))}
        </div>
      ))}
    </div>
  );
}

/** With all rules on, the search tries whatever the reader could. */
function Tried({ search }: { readonly search: SearchState }) {
  const { title, detail } = outcomeOf(search);
  return (
    <>
      <Heading kicker={words.tried} title={title} detail={detail} />
      <Depth search={search} />
      <Coverage search={search} />
    </>
  );
}
