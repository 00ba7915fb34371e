/** The items of the menu that a right click or the More button opens. */
import { unsafeVariants } from '../../../narration/rules/unsafe-variants.ts';
import { actions, type MessageRecord } from '../../store/index.ts';
import { CLIENT_ENDPOINT, NO_SERVER } from '../../geometry/server-ids.ts';
import { toggleClientLinkArgs } from '../clients/client-settings.ts';
import { commandsForMessage, commandsForServer } from '../commands/available-commands.ts';
import {
  addClientAction,
  allServers,
  canOpenPages,
  commandAction,
  isFullApp,
  isolationAction,
  linkActions,
  operationAction,
  selectServerAction,
  writeAction,
} from './common-actions.ts';
import {
  type ActionContext,
  type ActionTarget,
  commandEffect,
  type SelectionAction,
  viewEffect,
} from './selection-action.ts';
import { actionText } from './text.ts';

/** Returns every action that applies to a target in its current state. A log entry has no menu. */
export function menuActionsFor(target: ActionTarget, context: ActionContext): SelectionAction[] {
  switch (target.kind) {
    case 'server':
      return serverActions(target.server, context);
    case 'message': {
      const message = context.messagesInFlight.find(({ id }) => id === target.message);
      // A message that was already delivered or lost gets the commands of one that will arrive. If the user chooses
      // one, the simulator rejects it and explains why.
      return commandsForMessage(message ?? { fate: 'arrive' }).map((command) =>
        commandAction(command, { message: target.message }, context.serverCount),
      );
    }
    case 'client':
      return clientActions(target.client, context);
    case 'link':
      return linkActions(target.from, target.to, context);
    case 'entry':
      return [];
  }
}

/** Returns the actions for a message that has been delivered or lost. */
export const endedMessageActions = ({ from, to, sentAt }: MessageRecord): SelectionAction[] => [
  { id: 'rewind', label: actionText.rewind, effect: viewEffect(() => actions.seek(sentAt)) },
  ...[from, to].filter((server) => server !== CLIENT_ENDPOINT).map(selectServerAction),
];

/** Includes the variants of commands that break Raft's assumptions, such as a restart that loses disk state. */
function serverActions(server: number, context: ActionContext): SelectionAction[] {
  const state = context.servers[server];
  if (!state) return [];
  const target = { kind: 'server', server } as const;
  const commands = commandsForServer(state).flatMap((command) => [
    commandAction(command, { server }, context.serverCount),
    ...unsafeVariants(command.id, { server }).map(({ args, label }) => ({
      id: label,
      label,
      effect: commandEffect(command.id, args),
    })),
  ]);
  return [
    ...commands,
    { ...writeAction(target), label: actionText.writeHere },
    operationAction('write', target),
    { ...operationAction('read', target), label: actionText.readHere },
    isolationAction(server, context),
    ...(isFullApp(context) ? [viewAsAction(server, context)] : []),
    ...(canOpenPages(context) ? [canWinAction(server)] : []),
  ];
}

function viewAsAction(server: number, { viewpointServer }: ActionContext): SelectionAction {
  const isActive = viewpointServer === server;
  return {
    id: 'viewAs',
    label: (isActive ? actionText.stopViewingAs : actionText.viewAs)(server),
    effect: viewEffect(() => actions.setViewpointServer(isActive ? NO_SERVER : server)),
  };
}

const canWinAction = (server: number): SelectionAction => ({
  id: 'canWin',
  label: actionText.canWin,
  effect: viewEffect(() => actions.openModelChecker({ question: { kind: 'winsElection', server } })),
});

function clientActions(client: number, context: ActionContext): SelectionAction[] {
  const target = { kind: 'client', client } as const;
  const settings = {
    id: 'settings',
    label: actionText.clientSettings,
    effect: viewEffect(() => actions.openPanel('clients')),
  };
  const links = allServers(context.serverCount).map((server) => {
    const args = toggleClientLinkArgs(context.network, client, server);
    const label = args.servers.includes(server) ? actionText.cutClientLink : actionText.healClientLink;
    return { id: `cutClient ${server}`, label: label(server), effect: commandEffect('cutClient', args) };
  });
  return [
    writeAction(target),
    operationAction('write', target),
    operationAction('read', target),
    addClientAction(context),
    ...(canOpenPages(context) ? [settings] : []),
    ...links,
  ];
}
