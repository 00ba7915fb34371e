import type { ReactNode } from 'react';
import type { SlidePoll } from '../../components/slide/PollBody.tsx';
import type { ElementSize } from '../../hooks/use-size.ts';
import type { OpenLesson } from '../../store/index.ts';
import {
  countVotesByRound,
  type PollState,
  roundStatusOf,
  selectQuestion,
  selectPollRoom,
  usePolls,
} from '../../store/instructor-polls.ts';
import { LessonSlide } from './LessonSlide.tsx';
import { PollPanel, PollProblem } from './PollPanel.tsx';
import { HandCountStatus, useHandControls } from './show-of-hands.tsx';
import { useShowOnPhones } from './use-show-on-phones.ts';

interface Props {
  readonly openLesson: OpenLesson;
  readonly size: ElementSize;
  readonly controls: ReactNode;
  readonly taskControls: ReactNode;
}

const panel = <PollPanel />;

/** A lesson's slide in front of a class, which answers on phones if a live poll is running, or with a show of hands. */
export function PresentedLesson({ openLesson, ...slideProps }: Props) {
  const poll = useSlidePoll(openLesson);
  const problem = usePolls(selectProblem);
  const countsHands = usePolls(
    (state) => state.isTypingHandCounts || (state.isAnswerStillHidden && selectPollRoom(state) === null),
  );
  const status = countsHands ? <HandCountStatus showsTotal={!poll} /> : problem && <PollProblem problem={problem} />;
  return (
    <LessonSlide
      {...{ openLesson, poll, status, ...slideProps }}
      optionControls={useHandControls()}
      onShown={useShowOnPhones(openLesson)}
    />
  );
}

function selectProblem(state: PollState) {
  if (selectPollRoom(state) === null) return null;
  if (state.status === 'connected') return state.hasUnstoredResults ? 'unsaved' : null;
  return state.status === 'connecting' ? 'connecting' : 'disconnected';
}

/**
 * Returns the poll's result bars and its panel, which says how to join, or undefined for none. A show of hands has
 * neither until a round of voting closes.
 */
function useSlidePoll({ position }: OpenLesson): SlidePoll | undefined {
  const question = usePolls(selectQuestion);
  const isPhonePoll = usePolls(selectPollRoom) !== null;
  if (question === undefined) return undefined;
  const rounds = countVotesByRound(question);
  const { number: roundNumber, isOpen } = roundStatusOf(question);
  const showsResultBars = rounds.length > 0 && (roundNumber > 1 || !isOpen);
  if (!showsResultBars && (!isPhonePoll || position.phase === 'explaining')) return undefined;
  return { rounds: isOpen ? [] : rounds, panel };
}
