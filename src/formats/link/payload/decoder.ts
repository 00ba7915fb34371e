/** The text of a link becomes a shared run, if it is one: nothing in it is believed. */
import { isBefore, type StoredBranches, type Moment, MAX_BRANCHES, parseMoment } from '../../../history/index.ts';
import { parseRun, type Run, type RunCommand, SIMULATOR_VERSION } from '../../../sim/index.ts';
import { parseBranches } from '../../../history/branches/parse.ts';
import { BASE_SETTINGS, BASE_OPTIONS } from './codes.ts';
import { decodeCommands } from './commands.ts';
import { requireKnownKeys, decodeDiff } from './settings-diff.ts';
import { NewerLinkError, InvalidLinkError } from './errors.ts';
import { cleanTitle } from '../view-state.ts';
import { decodeViewState } from '../view-state-reader.ts';
import { decodeStory } from './story.ts';
import type { SharedRun } from '../types.ts';
import { isList, requireInteger } from './values.ts';
import { linkMessages } from '../messages.ts';

const POSITIONS = 13;

/** Throws `InvalidLinkError` or `NewerLinkError`. */
export function decodePayload(text: string): SharedRun {
  const raw = json(text);
  if (!isList(raw)) throw new InvalidLinkError(linkMessages.listExpected);
  if (raw.length > POSITIONS) throw new NewerLinkError(linkMessages.unknownPart);
  const at = (position: number): unknown => raw[position] ?? 0;
  const version = requireInteger(at(0));
  const run = readRun(at);
  const [events, now, eventsBeyond, timeBeyond] = isList(at(8)) ? (at(8) as unknown[]).map(requireInteger) : [];
  const moment = checked(events ?? 0, now ?? 0);
  const end = checked(moment.events + (eventsBeyond ?? 0), moment.now + (timeBeyond ?? 0));
  if (isBefore(end, moment)) throw new InvalidLinkError(linkMessages.endsTooEarly);
  const branches = at(11) === 0 ? null : readBranches(at(11), run);
  const shown = branches === null ? run : parsed({ ...run, commands: lineOf(branches, branches.shown) });
  return {
    run: { ...shown, simulatorVersion: version },
    branches,
    moment,
    end,
    look: decodeViewState(at(9)),
    title: at(10) === 0 ? '' : cleanTitle(at(10)),
    ...(at(12) !== 0 && { story: decodeStory(at(12)) }),
  };
}

/** In the words of this version of the simulator: whether another one made it is for others to judge. */
function readRun(at: (position: number) => unknown): Run {
  const options = decodeDiff(at(4) || [], BASE_OPTIONS);
  const dials = decodeDiff(at(5) || [], BASE_SETTINGS);
  const commands = at(7) === 0 ? [] : decodeCommands(at(7), 0);
  const initial = at(6) === 0 ? {} : { initial: readInitial(at(6)) };
  const run = parsed({
    simulatorVersion: Math.min(requireInteger(at(0)), SIMULATOR_VERSION),
    seed: at(1),
    clock: at(3) === 1 ? 'manual' : 'auto',
    options: { ...options, servers: at(2), dials },
    commands,
    ...initial,
  });
  requireKnownKeys(options, run.options);
  requireKnownKeys(dials, run.options.dials);
  return run;
}

function readInitial(raw: unknown): unknown {
  if (!isList(raw) || !raw.every(isList)) throw new InvalidLinkError(linkMessages.listExpected);
  return raw.map(([id, currentTerm, votedFor, ...log]) => ({ id, currentTerm, votedFor, log }));
}

function readBranches(raw: unknown, run: Run): StoredBranches {
  if (!isList(raw) || raw.length - 2 > MAX_BRANCHES)
    throw new InvalidLinkError(linkMessages.tooManyBranches(MAX_BRANCHES));
  const [shown, next, ...list] = raw;
  const { kept, problems } = parseBranches({ shown, next, list: list.map(readBranch) }, run);
  const [problem] = problems;
  if (kept === null || problem !== undefined) throw new InvalidLinkError(problem ?? linkMessages.listExpected);
  return kept;
}

function readBranch(raw: unknown): unknown {
  if (!isList(raw)) throw new InvalidLinkError(linkMessages.listExpected);
  const [id, name, parent, events, now, acted, eventsBeyond, timeBeyond, shared, commands] = raw;
  const fork = checked(requireInteger(events), requireInteger(now));
  const end = checked(fork.events + requireInteger(eventsBeyond), fork.now + requireInteger(timeBeyond));
  return {
    id,
    name: name === 0 ? '' : name,
    parent,
    fork,
    acted: acted === 1,
    end,
    shared,
    commands: decodeCommands(commands, fork.now),
  };
}

/** All commands of a branch: those that it shares with its parent, then its own. */
function lineOf({ list }: StoredBranches, id: number): readonly RunCommand[] {
  const branch = list.find((one) => one.id === id);
  if (branch === undefined) return [];
  return [...lineOf({ list } as StoredBranches, branch.parent).slice(0, branch.shared), ...branch.commands];
}

function checked(events: number, now: number): Moment {
  const moment = parseMoment({ events, now });
  if (moment === null) throw new InvalidLinkError(linkMessages.noSuchMoment);
  return moment;
}

function parsed(raw: unknown): Run {
  const result = parseRun(raw);
  if (!result.ok) throw new InvalidLinkError(result.problem);
  return result.run;
}

function json(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new InvalidLinkError(linkMessages.listExpected);
  }
}
