/**
 * Turns a report, which is a check's bare statement of a violation, into a finding for the user: it adds the rule, the
 * possible cause and advice.
 */
import { formatList, plural } from '#sim/util/english.ts';
import type { ServerKey } from '../observation.ts';
import { findCauses, firstPositionOf, lastPositionOf } from './causes.ts';
import type { CheckContext, Report } from './context.ts';
import { LOG_CHECKS } from './definitions.ts';
import { RPC_RULES } from './rpc-rules.ts';
import type { Finding } from './types.ts';

type Explanation = Pick<Finding, 'cause' | 'isCauseUnknown' | 'advice' | 'lesson'>;

/** `reports` are all reports of the run, in its order. */
export function explain(context: CheckContext, report: Report, reports: readonly Report[]): Finding {
  const { check, isProven, headline, servers, evidence } = report;
  const { label, section, statement } = LOG_CHECKS[check];
  return {
    check,
    label,
    section,
    statement,
    isProven,
    headline,
    servers,
    evidence: evidence.toSorted((a, b) => a.observation - b.observation),
    ...(explainByForcedStart(context, report) ?? explainByEarlierReports(context, report, reports)),
  };
}

/** A forced start allows a second leader at any later time. It explains other reports only if it is between their lines. */
function explainByForcedStart(context: CheckContext, report: Report): Explanation | null {
  const { run, nameOf, cite } = context;
  const [start, end] = [report.check === 'electionSafety' ? 0 : firstPositionOf(report), lastPositionOf(report)];
  const lastStartByServer = new Map<ServerKey, number>();
  for (let position = start; position <= end; position++) {
    const { server, event } = run.observations[position]!;
    if (event?.type === 'start' && event.forcesNewCluster === true) lastStartByServer.set(server, position);
  }
  if (!report.servers.some((server) => lastStartByServer.has(server))) return null;
  const names = formatList([...lastStartByServer.keys()].map(nameOf), 'and');
  const method = run.format === 'hashicorp' ? 'a peers.json recovery' : '--force-new-cluster';
  return {
    cause: {
      text: `${names} ${plural(lastStartByServer.size, 'was', 'were')} restarted with ${method}.`,
      evidence: [...lastStartByServer.values()].map((position) =>
        cite(position, 'is forced to form a new cluster', []),
      ),
    },
    advice:
      'Raft is not at fault: a forced restart replaces the configuration without the agreement of a majority. Force only one new cluster, and then add the other servers to it.',
    lesson: 'two-majorities',
  };
}

function explainByEarlierReports(context: CheckContext, report: Report, reports: readonly Report[]): Explanation {
  const causes = findCauses(context, report, reports);
  const [root = report] = causes;
  const text = causes.map(({ headline }) => `${headline}.`).join(' ');
  const linesByPosition = new Map(causes.flatMap(({ evidence }) => evidence).map((line) => [line.observation, line]));
  // A leader that deletes its own entries is the bug itself, whereas the other properties fail because of a broken rule.
  const isSymptom = LOG_CHECKS[report.check].isSafetyProperty
    ? report.check !== 'leaderAppendOnly'
    : report.check === 'applySameCommands';
  return {
    cause: root === report ? null : { text, evidence: [...linesByPosition.values()] },
    ...(root === report && isSymptom && { isCauseUnknown: true }),
    advice: adviceFor(context, root),
    lesson: root.lesson ?? LOG_CHECKS[root.check].lesson,
  };
}

/**
 * For the log of etcd or HashiCorp Raft, the advice is mostly about the machines, because the user didn't write the
 * code. The other formats come from the user's own code. `isProven` is false if correct code can print the same lines.
 */
function adviceFor({ run }: CheckContext, { check, isProven, advice = LOG_CHECKS[check].advice }: Report): string {
  if (check === 'commitIndexNeverDecreases' || check in RPC_RULES || run.format === 'eventLines') return advice;
  if (run.format === 'stateLines' || run.format === 'recording') {
    const isAboutVote = check !== 'termNeverDecreases' && check !== 'committedEntriesRemain';
    const otherHarmlessCase = isAboutVote ? ', or if votedFor only records the known leader' : '';
    return isProven
      ? advice
      : `This is harmless if the earlier line was printed before it was persisted${otherHarmlessCase}. ${advice}`;
  }
  const diskAdvice = 'Check whether a server lost its data directory, or was restored from an old copy of it.';
  return isProven
    ? `${diskAdvice} Also check that all files are from the same cluster.`
    : `This is harmless if the server stopped before it had written the earlier state to disk. ${diskAdvice}`;
}
