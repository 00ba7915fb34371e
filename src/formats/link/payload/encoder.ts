/**
 * Encodes a shared run as the JSON text that a link compresses. To keep links short, it uses positional arrays and
 * stores differences instead of absolute values.
 */
import type { StoredBranch, StoredBranches } from '#history/index.ts';
import type { Run } from '#sim/index.ts';
import { encodeCaptions } from './captions.ts';
import { BASE_SETTINGS, BASE_OPTIONS } from './codes.ts';
import { encodeCommands } from './commands.ts';
import { encodePanels } from './panels.ts';
import { encodeDiff } from './settings-diff.ts';
import { encodeViewState } from '../view-state.ts';
import { cleanTitle } from './title.ts';
import { encodeSlides } from './slides.ts';
import { encodeStory } from './story.ts';
import type { SharedRun } from '../types.ts';

/**
 * The fields, in order: simulator version, seed, server count, 1 for the manual clock, options, settings, initial
 * server states, commands, [events, time] of the linked moment followed by the offsets from there to the end, view
 * state, title, branches, story, the story's slides, other captions, panels, server names, figure, the figure's
 * content, 1 if the slides are the turning points. An empty field is 0, and trailing zeros are omitted.
 */
export function encodePayload(sharedRun: SharedRun): string {
  const { run, branches, moment, end, viewState, title, story, otherCaptions = [], panels } = sharedRun;
  const { servers, settings, ...options } = run.options;
  const fields: unknown[] = [
    run.simulatorVersion,
    run.seed,
    servers,
    run.clock === 'manual' ? 1 : 0,
    zeroIfEmpty(encodeDiff(options, BASE_OPTIONS)),
    zeroIfEmpty(encodeDiff(settings, BASE_SETTINGS)),
    zeroIfEmpty(encodeInitialServers(run)),
    // If there are branches, the commands are stored with them instead.
    // The second argument is the time from which the first command is measured.
    (branches === null && encodeCommands(run.commands, 0)) || 0,
    [moment.events, moment.now, end.events - moment.events, end.now - moment.now],
    zeroIfEmpty(encodeViewState(viewState)),
    cleanTitle(title) || 0,
    branches === null ? 0 : encodeBranches(branches),
    story === undefined ? 0 : encodeStory(story),
    story === undefined ? 0 : encodeSlides(story),
    otherCaptions.length === 0 ? 0 : encodeCaptions(otherCaptions),
    panels === undefined ? 0 : encodePanels(panels),
    sharedRun.serverNames ?? 0,
    sharedRun.figure ?? 0,
    sharedRun.figureContent ?? 0,
    panels?.hasTurningPoints ? 1 : 0,
  ];
  while (fields.at(-1) === 0) fields.pop();
  return JSON.stringify(fields);
}

const zeroIfEmpty = (list: readonly unknown[]) => (list.length === 0 ? 0 : list);

const encodeInitialServers = ({ initial = [] }: Run) =>
  initial.map(({ id, currentTerm, votedFor, log }) => [id, currentTerm, votedFor, ...log]);

const encodeBranches = ({ shownId, nextId, list }: StoredBranches) => [shownId, nextId, ...list.map(encodeBranch)];

/**
 * Encodes a branch as [id, name, parent, fork events, fork time, 1 if a command created the branch, events and time
 * from the fork to the end, number of commands shared with the parent, its own commands].
 */
const encodeBranch = ({
  id,
  name,
  parent,
  fork,
  startsWithCommand: createdByCommand,
  end,
  sharedCommandCount,
  commands,
}: StoredBranch) => [
  id,
  name || 0,
  parent,
  fork.events,
  fork.now,
  createdByCommand ? 1 : 0,
  end.events - fork.events,
  end.now - fork.now,
  sharedCommandCount,
  encodeCommands(commands, fork.now),
];
