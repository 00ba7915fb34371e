import type { ReactNode } from 'react';
import { StatusHeadline, type StatusHeadlineProps } from './StatusHeadline.tsx';
import { useSteppedEventText } from './use-stepped-event-text.ts';

type Props = StatusHeadlineProps & { readonly notice?: string };

/** The cluster's status, followed by the notice and what the latest event did. */
export function StepHeadline({ notice = '', ...headline }: Props): ReactNode {
  const eventText = useSteppedEventText();
  return <StatusHeadline {...headline} detail={eventText ? `${notice} ${eventText}`.trim() : headline.detail} />;
}
