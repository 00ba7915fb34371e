/** The link that is given to others, made anew when the moment or what is told in it changes. */
import { useEffect, useReducer, useState } from 'react';
import { actions, type LinkStart, type ShareLink, type State, useStore } from '../store/index.ts';

/** Names the moment once it stands still: until the last frame has come the clock may still run on a little. */
const selectMoment = ({ playing, epoch, clock, events, takenNow }: State) =>
  playing ? '' : `${epoch} ${clock} ${events} ${takenNow}`;

/** "This moment" is one moment: time stands still while it is given to others. '' until it does. */
export function usePausedMoment(): string {
  useEffect(() => actions.pause(), []);
  return useStore(selectMoment);
}

export interface ShareLinkState {
  /** The link for what is chosen; null while it is made, and when there is no run. */
  readonly link: ShareLink | null;
  readonly waits: boolean;
  /** Something that goes into it has changed. */
  readonly renew: () => void;
}

/** The link as whoever opens it shall begin. */
export function useShareLink(opensAt: LinkStart): ShareLinkState {
  const [version, renew] = useReducer((count: number) => count + 1, 0);
  const [answer, setAnswer] = useState<{
    readonly to: string;
    readonly of: State['scenario'];
    readonly link: ShareLink | null;
  } | null>(null);
  const moment = usePausedMoment();
  const scenario = useStore((state) => state.scenario);
  const question = `${opensAt} ${version} ${moment}`;
  useEffect(() => {
    if (moment === '') return;
    let wanted = true;
    const answered = (link: ShareLink | null) => wanted && setAnswer({ to: question, of: scenario, link });
    actions.fetchLink(opensAt).then(answered, () => answered(null));
    return () => {
      wanted = false;
    };
  }, [question, opensAt, moment, scenario]);
  // The link of another choice is not shown: it would be copied.
  const there = answer?.to === question && answer.of === scenario ? answer : null;
  return { link: there?.link ?? null, waits: there === null, renew };
}
