/** Why no order explains some answers, and what Raft did to bring them about. */
import type { LinearizabilityConflict, AnomalyCause } from '../../history/client-verdict.ts';
import { commandSentence } from '../../sim/index.ts';
import { requestText } from './conflict-headline.ts';
import { formatClock } from '../core/numbers.ts';
import { brokenRuleText } from '../rules/broken-rules.ts';

export const conflictTitle = ({ size }: LinearizabilityConflict): string =>
  `No order explains ${['this answer', 'these two', 'these three'][size - 1] ?? `these ${size}`}`;

/** From what the clients saw alone. */
export function whyNotLinearizable({
  size,
  operations,
  minimal,
  withInitial,
  wrong,
  missed,
}: LinearizabilityConflict): string {
  if (withInitial)
    return `The logs began with writes to ${wrong.key}. Each is done once a server has applied it, and no later answer may miss it.`;
  if (size === 1) return `No order of the writes to ${wrong.key} leads to it, if each counts at most once.`;
  const core =
    missed === null
      ? 'Each must take effect once, between its call and its answer. However they are placed, one answer is wrong.'
      : `C${wrong.client} asked after ${missed.client === wrong.client ? 'it' : `C${missed.client}`} had that answer, so it must not see an older value.`;
  const shown = operations.length < size ? ` The last ${operations.length} are shown.` : '';
  return `${core}${shown}${minimal ? '' : ' Fewer of them may be enough.'}`;
}

export const conflictCauseTitle = (cause: AnomalyCause): string =>
  cause.kind === 'twice'
    ? `S${cause.server} executes ${requestText(cause.write)} a second time`
    : `S${cause.server} answers without entry ${cause.missingIndex}`;

export function conflictCauseText(cause: AnomalyCause): string {
  const facts =
    cause.kind === 'twice'
      ? `Entries ${cause.entries.join(' and ')} are the same write of C${cause.write.client}.`
      : `It has applied ${cause.applied === 0 ? 'nothing' : `up to entry ${cause.applied}`}.`;
  return `${facts} ${reasonText(cause)}`.trim();
}

function reasonText({ reason }: AnomalyCause): string {
  if (reason === null) return '';
  switch (reason.kind) {
    case 'noSession':
      return 'Without a session, servers cannot tell a repeated write from a new one.';
    case 'rule':
      return `${brokenRuleText(reason.rule).rule} is off. ${brokenRuleText(reason.rule).label}.`;
    case 'way':
      return reason.way === 'any'
        ? 'A read from any server’s store does not wait for that server to catch up.'
        : 'A read from a leader’s store does not check that it still leads and is up to date.';
    case 'lease': {
      const { command } = reason;
      const broken = command
        ? ` At ${formatClock(command.at)} s ${commandSentence(command.name, command.args).replace(/^You/, 'you')}`
        : '';
      return `Its lease assumes that clocks keep pace and voters wait out their timeout. That does not hold here.${broken}`;
    }
  }
}
