/**
 * The package's functions whose arguments or results use names that were published (released) and differ from the
 * internal (core) names. Each function translates between the two and calls the implementation.
 */
import * as sessions from '../clients/sessions.ts';
import * as configuration from '../core/configuration.ts';
import type * as reports from '../core/reports.ts';
import type * as core from '../core/types.ts';
import * as changes from '../membership/changes.ts';
import { defaultOptions as defaultCoreOptions } from '../options.ts';
import { type ServerSpec, serverFromSpec as coreServerFromSpec } from '../server-spec.ts';
import { step as coreStep } from '../step.ts';
import { overridesIn, type Rules, rules } from './rule-table.ts';
import type { Effect, Input, Options, RuleReport, SessionStep, Step } from './types.ts';

/** Applies one input to one server. The function is pure: it is deterministic and never mutates its arguments. */
export function step(server: core.Server, input: Input, options: Options, clock?: core.Clock): Step {
  const result = coreStep(server, toCoreInput(input), toCoreOptions(options), clock);
  return {
    server: result.server,
    effects: result.effects.map(toReleasedEffect),
    fired: result.reports.map(toReleasedReport),
  };
}

/**
 * Returns the options for basic Raft on servers 1 to `n`, with no-op entries and fast log backtracking. All other
 * extensions are off. If you turn on PreVote or leader stickiness, also turn on CheckQuorum. Without it, a leader that
 * cannot reach a majority can prevent the election of a new leader (rule CQ-4).
 */
export function defaultOptions(n: number): Options {
  const { ruleOverrides: _, ...options } = defaultCoreOptions(n);
  return { ...options, rules };
}

/** Builds a server in any state, including one that Raft never reaches. `options` supplies the other servers. */
export const serverFromSpec = (spec: ServerSpec, options: Options): core.Server =>
  coreServerFromSpec(spec, toCoreOptions(options));

/** Returns the configuration that a server uses. */
export const configurationOf = (server: core.Server, options: Options): core.Configuration =>
  configuration.configurationOf(server, toCoreOptions(options));

/** Returns the voters of the initial configuration in ascending order. */
export const votersOf = (options: Options): readonly core.ServerId[] => options.voters;

/** Returns the next configuration on the way from `current` to `target`. */
export function nextConfiguration(
  current: core.Configuration,
  target: core.Configuration,
  table: Rules,
): core.Configuration {
  return changes.nextConfiguration(current, target, { ruleOverrides: overridesIn(table) });
}

/** Opens a session for the entry at `index`, and evicts the least recently used ones beyond `maxSessions`. */
export function registerClient(openSessions: sessions.Sessions, index: core.Index, maxSessions: number): SessionStep {
  return toReleasedSessionStep(sessions.registerClient(openSessions, index, maxSessions));
}

/** Calls `execute` unless the command's session has expired or already has a response for it. */
export function executeOnce(
  openSessions: sessions.Sessions,
  serial: sessions.Serial,
  execute: () => string,
): SessionStep {
  return toReleasedSessionStep(sessions.executeOnce(openSessions, serial, execute));
}

const toCoreOptions = (options: Options): core.Options => ({
  ...options,
  configurationAtApply: options.configurationAtApply ?? options.membersAtApply ?? false,
  ruleOverrides: overridesIn(options.rules),
});

function toCoreInput(input: Input): core.Input {
  switch (input.type) {
    case 'timeout':
      return { type: 'timeout', timer: input.timer === 'silence' ? 'minElection' : input.timer };
    case 'read':
      return { type: 'read', request: input.request, mode: input.way, lastSeenIndex: input.seen ?? 0 };
    default:
      return input;
  }
}

function toReleasedEffect(effect: core.Effect): Effect {
  if (effect.type !== 'setTimer' && effect.type !== 'clearTimer') return effect;
  return { type: effect.type, timer: effect.timer === 'minElection' ? 'silence' : effect.timer };
}

function toReleasedReport({ rule, verdict, facts }: reports.RuleReport): RuleReport {
  return { rule, verdict: verdict === 'tookEffect' ? 'acted' : 'refused', facts };
}

function toReleasedSessionStep({ reports: ruleReports, ...rest }: sessions.SessionStep): SessionStep {
  return { ...rest, fired: ruleReports.map(toReleasedReport) };
}
