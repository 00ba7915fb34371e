/** Servers that join on the way: which steps start them. They are numbered in turn, so a file can only name the next. */
import type { ServerId } from '../../../raft/core/types.ts';
import type { StepAction, StepActionArgs } from '../types.ts';
import type { ProblemReporter } from './problem-reporter.ts';
import type { JsonPath } from './json-parser.ts';

/** Steps that name the servers which they start themselves. */
export const namesNewServers = (verb: string): boolean => verb === 'addServer' || verb === 'changeMembers';

/** How many servers there are after an act, and `servers` before it. */
export function serverCountAfter(act: StepAction | null, servers: number): number {
  if (act?.verb === 'addServer' || act?.verb === 'replaceServer') return servers + 1;
  return act?.verb === 'changeMembers'
    ? Math.max(servers, ...membersIn(act.args).map(({ server }) => server))
    : servers;
}

/** The arguments for the command: one that adds a server need not be told its name. */
export function checkNewServers(
  { verb, args }: StepAction,
  servers: number,
  path: JsonPath,
  report: ProblemReporter,
): StepActionArgs {
  const next = servers + 1;
  const tooHigh = (server: ServerId, expected: ServerId) =>
    `S${server} does not exist yet. New servers are numbered in order, so the next one must be S${expected}.`;
  if (verb === 'changeMembers') {
    const newcomers = membersIn(args).filter(({ server }) => server > servers);
    newcomers.sort((a, b) => a.server - b.server);
    const place = newcomers.findIndex(({ server }, i) => server > next + i);
    const stranger = newcomers[place];
    if (stranger !== undefined) report([...path, stranger.list], tooHigh(stranger.server, next + place));
    return args;
  }
  const { server: named, ...others } = args;
  const server = named as ServerId;
  if (server > next) report([...path, 'server'], tooHigh(server, next));
  else if (server > 0 && server < next) {
    const again = 'Use “promote” to make it a voter or “demote” to make it a learner';
    report([...path, 'server'], `S${server} already exists. ${again}. The next new server is S${next}.`);
  }
  return others;
}

/** Of arguments that were wrong there are none. */
const membersIn = (args: StepActionArgs) =>
  ['voters', 'learners'].flatMap((list) =>
    ((args[list] ?? []) as readonly ServerId[]).map((server) => ({ list, server })),
  );
