import { range } from 'd3';
import { useState } from 'react';
import type { CommandArgs } from '../../../../sim/commands/params.ts';
import { findMissingParameter } from '../../../components/commands/available-commands.ts';
import { AmountForm } from '../../../components/commands/AmountForm.tsx';
import { LazyMenu, LazyPopup } from '../../../kit/controls/lazy-popups.ts';
import { actions, type CatalogCommand, useStore } from '../../../store/index.ts';
import { menuActionsFor, type StageAction, modelCheckQueriesFor, selectCanOpenPages } from './available-actions.ts';
import styles from '../Stage.module.css';
import type { StageTarget, StageActionContext } from './targets.ts';
import { stageText } from '../text.ts';

interface ContextMenuProps {
  readonly target: StageTarget;
  readonly context: StageActionContext;
  readonly at: { readonly x: number; readonly y: number };
  /** An action that was already chosen. If set, the menu opens directly at the prompt for its missing argument. */
  readonly chosenAction?: StageAction | undefined;
  readonly onClose: () => void;
  /** Receives the error message if a command is rejected. */
  readonly showError: (sentence: string) => void;
}

/** The context menu of a server, client, message or link. The side panel has a button for each of its actions too. */
export function ContextMenu({ target, context, at, chosenAction, onClose, showError }: ContextMenuProps) {
  const [prompt, setPrompt] = useState(chosenAction?.effect.kind === 'prompt' ? chosenAction.effect : null);
  const canOpenPages = useStore(selectCanOpenPages);
  const entries = [...menuActionsFor(target, context), ...(canOpenPages ? modelCheckQueriesFor(target) : [])];
  const name = stageText.targetName(target);

  const choose = ({ effect }: StageAction) => {
    if (effect.kind === 'prompt') return setPrompt(effect);
    onClose();
    runStageAction(target, effect, showError);
  };
  if (prompt && findMissingParameter(prompt.command, prompt.args)?.type === 'server') {
    return (
      <OtherServers {...prompt} at={at} serverCount={context.serverCount} onClose={onClose} showError={showError} />
    );
  }
  return prompt ? (
    <LazyPopup label={name} position={at} onClose={onClose}>
      <div className={styles.amountForm}>
        <AmountForm {...prompt} onDone={onClose} />
      </div>
    </LazyPopup>
  ) : (
    <LazyMenu
      label={name}
      items={entries}
      position={at}
      onChoose={(id) => choose(entries.find((entry) => entry.id === id)!)}
      onClose={onClose}
    />
  );
}

interface OtherServersProps extends Pick<ContextMenuProps, 'at' | 'onClose' | 'showError'> {
  readonly command: CatalogCommand;
  readonly args: CommandArgs;
  readonly serverCount: number;
}

/** A menu for choosing the second server of a command that involves two. */
function OtherServers({ command, args, serverCount, at, onClose, showError }: OtherServersProps) {
  const { name } = findMissingParameter(command, args)!;
  const otherServers = range(1, serverCount + 1).filter((id) => !Object.values(args).includes(id));
  return (
    <LazyMenu
      label={stageText.targetMenuTitle(command.label)}
      items={otherServers.map((id) => ({
        id: String(id),
        label: stageText.targetName({ kind: 'server', server: id }),
      }))}
      position={at}
      onChoose={(id) => {
        onClose();
        void actions.command(command.id, { ...args, [name]: Number(id) }).then(showError);
      }}
      onClose={onClose}
    />
  );
}

/** Runs an action that needs no further input. */
export function runStageAction(
  target: StageTarget,
  effect: Exclude<StageAction['effect'], { kind: 'prompt' }>,
  showError: (sentence: string) => void,
) {
  if (effect.kind === 'command') return void actions.command(effect.name, effect.args).then(showError);
  if (effect.kind === 'modelCheck') return actions.openModelChecker(effect.preset);
  actions.select(target);
  if (effect.kind === 'inspect') actions.openPanel('details');
  else actions.openDialog(effect.kind);
}
