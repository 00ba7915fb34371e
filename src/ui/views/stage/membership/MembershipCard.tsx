import { Fragment, useEffect, useRef, useState } from 'react';
import type { CommandFunction } from '../../../../sim/index.ts';
import { currentReplacement, unawareRemovedServers } from '../../../components/membership/replacement.ts';
import { assessMembershipChange } from '../../../components/membership/change-assessment.ts';
import {
  type PlannedConfiguration,
  withMemberKind,
  plannedConfiguration,
  memberKindOf,
} from '../../../components/membership/planned-configuration.ts';
import { SubscriptText } from '../../../components/text/SubscriptText.tsx';
import { Button, recoverFocus, focusPassively } from '../../../kit/controls/index.ts';
import { leaderOf, pendingChangeStatus, serversText } from '../../../../narration/index.ts';
import { actions, preventsDisruptiveServers, type State, useStore } from '../../../store/index.ts';
import styles from './MembershipCard.module.css';
import { membershipCardText } from './text.ts';

interface MembershipCardProps {
  /** The members as they are chosen and not yet asked for; null while nothing is. */
  readonly wanted: PlannedConfiguration | null;
  readonly onWant: (wanted: PlannedConfiguration | null) => void;
  /** No other tools stand on the stage. */
  readonly bare: boolean;
}

/** What the change that is under way waits for, or what is left to do after it; '' for nothing. */
const selectWaiting = (state: State): string => {
  const { change, step } = state.members;
  if (change?.catchUp) {
    const { servers, round, upTo } = change.catchUp;
    return membershipCardText.catchUp(servers, round, upTo);
  }
  if (step?.now === 'both') return membershipCardText.joint;
  const [unaware] = unawareRemovedServers(state);
  if (unaware !== undefined)
    return membershipCardText.unaware(unaware, preventsDisruptiveServers(state.network.options));
  if (change) return pendingChangeStatus(change);
  const replacement = currentReplacement(state);
  return replacement?.step === 'done' ? membershipCardText.replaced(replacement.old, replacement.fresh) : '';
};

/** Of those that were removed and run on, the first; 0 for none. */
const selectUnaware = (state: State): number => unawareRemovedServers(state)[0] ?? 0;
const selectLeader = (state: State): number => leaderOf(state)?.id ?? 0;

/** The only one that leaves while nobody comes; 0 where it is otherwise. */
function leavingAlone(planned: PlannedConfiguration, wanted: PlannedConfiguration): number {
  const all = ({ voters, learners }: PlannedConfiguration) => [...voters, ...learners];
  const [first = 0, ...others] = all(planned).filter((id) => memberKindOf(wanted, id) === 'none');
  return others.length === 0 && all(wanted).every((id) => memberKindOf(planned, id) === memberKindOf(wanted, id))
    ? first
    : 0;
}

/** The tool Members in hand: one more server by one press, or several changes at once, chosen on the stage (MC-6). */
export function MembershipCard({ wanted, onWant, bare }: MembershipCardProps) {
  const card = useRef<HTMLDivElement>(null);
  const members = useStore((state) => state.members);
  const size = useStore((state) => state.size);
  const atOnce = useStore((state) => state.unsafe.includes('switchesDirectly'));
  const waiting = useStore(selectWaiting);
  const leader = useStore(selectLeader);
  const unaware = useStore(selectUnaware);
  /** Why it was refused, as long as nothing else is chosen and nobody else leads. */
  const [refused, setRefused] = useState({ sentence: '', wanted, leader });
  const refusal = refused.wanted === wanted && refused.leader === leader ? refused.sentence : '';
  const planned = plannedConfiguration(members);
  const next = Math.max(size, ...(wanted?.voters ?? [])) + 1;
  const verdict = wanted && assessMembershipChange(planned, wanted, size, atOnce);
  const leaves = wanted ? leavingAlone(planned, wanted) : 0;

  // What is chosen is given up with the tool.
  useEffect(() => () => onWant(null), [onWant]);
  // Who came by a key goes on by keys.
  useEffect(() => {
    if (document.activeElement?.closest('[data-control]')) return;
    focusPassively(card.current!.querySelector('button'));
    return recoverFocus;
  }, []);

  // Buttons that were pressed by a key may be gone: the first of those in their place is next.
  const pressedByKey = useRef(false);
  const isChoosing = wanted !== null;
  useEffect(() => {
    if (pressedByKey.current && !card.current!.contains(document.activeElement))
      card.current!.querySelector('button')!.focus();
  }, [isChoosing]);

  const ask: CommandFunction<Promise<void>> = async (name, args) => {
    const sentence = await actions.command(name, args);
    setRefused({ sentence, wanted, leader });
    if (sentence === '') onWant(null);
  };
  return (
    <div
      ref={card}
      onClickCapture={({ detail }) => void (pressedByKey.current = detail === 0)}
      className={styles.card}
      data-bare={bare || undefined}
      role="group"
      aria-label={membershipCardText.card}
      data-control=""
    >
      {/* Of their own, so that no button becomes another one under the finger. */}
      {wanted && verdict ? (
        <Fragment key="chosen">
          <b>{membershipCardText.from(serversText(planned.voters), serversText(wanted.voters))}</b>
          <Button look="primary" unavailable={!verdict.isPossible} onClick={() => void ask('changeMembers', wanted)}>
            {membershipCardText.change}
          </Button>
          {leaves > 0 ? (
            <Button onClick={() => void ask('replaceServer', { server: leaves })}>
              {membershipCardText.replace(leaves, next)}
            </Button>
          ) : (
            <Button onClick={() => onWant(withMemberKind(wanted, next, 'voter'))}>
              {membershipCardText.oneMore(next)}
            </Button>
          )}
          <Button look="quiet" onClick={() => onWant(null)}>
            {membershipCardText.cancel}
          </Button>
        </Fragment>
      ) : (
        <>
          <Button look="primary" onClick={() => void ask('addServer', {})}>
            {membershipCardText.add}
          </Button>
          <Button onClick={() => void ask('addServer', { as: 'learner' })}>{membershipCardText.addLearner}</Button>
          <Button onClick={() => onWant(withMemberKind(withMemberKind(planned, next, 'voter'), next + 1, 'voter'))}>
            {membershipCardText.addTwo}
          </Button>
          {unaware > 0 && (
            <Button onClick={() => void ask('crash', { server: unaware })}>
              {membershipCardText.shutDown(unaware)}
            </Button>
          )}
        </>
      )}
      <p
        role="status"
        data-refuses={refusal !== '' || undefined}
        data-waits={(refusal === '' && verdict?.isPossible !== false) || undefined}
      >
        <SubscriptText text={refusal || verdict?.text || waiting || membershipCardText.orClick} />
      </p>
    </div>
  );
}
