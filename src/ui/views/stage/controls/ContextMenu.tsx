import { range } from 'd3';
import { useState } from 'react';
import type { CommandArgs } from '../../../../sim/commands/params.ts';
import { extraParameterOf } from '../../../components/commands/available-commands.ts';
import { AmountForm } from '../../../components/commands/AmountForm.tsx';
import { LazyMenu, LazyPopup } from '../../../kit/controls/lazy-popups.ts';
import { actions, type CatalogCommand, useStore } from '../../../store/index.ts';
import { menuActionsFor, type StageAction, modelCheckQueriesFor, selectCanOpenPages } from './available-actions.ts';
import styles from '../Stage.module.css';
import type { StageTarget, StageActionContext } from './targets.ts';
import { stageText } from '../text.ts';

interface ContextMenuProps {
  readonly thing: StageTarget;
  readonly world: StageActionContext;
  readonly at: { readonly x: number; readonly y: number };
  /** Chosen already: what is missing is its figure. */
  readonly chosen?: StageAction | undefined;
  readonly onClose: () => void;
  /** Why an act was refused. */
  readonly say: (sentence: string) => void;
}

/** What can be done to a server, a client, a message or a link; everything here is also a button in the side panel. */
export function ContextMenu({ thing, world, at, chosen, onClose, say }: ContextMenuProps) {
  const [asking, setAsking] = useState(chosen?.act.kind === 'ask' ? chosen.act : null);
  const hasPages = useStore(selectCanOpenPages);
  const entries = [...menuActionsFor(thing, world), ...(hasPages ? modelCheckQueriesFor(thing) : [])];
  const name = stageText.thing(thing);

  const choose = ({ act }: StageAction) => {
    if (act.kind === 'ask') return setAsking(act);
    onClose();
    runStageAction(thing, act, say);
  };
  if (asking && extraParameterOf(asking.command, asking.args)?.type === 'server') {
    return <OtherServers {...asking} at={at} size={world.size} onClose={onClose} say={say} />;
  }
  return asking ? (
    <LazyPopup label={name} at={at} onClose={onClose}>
      <div className={styles.figure}>
        <AmountForm {...asking} onDone={onClose} />
      </div>
    </LazyPopup>
  ) : (
    <LazyMenu
      label={name}
      items={entries}
      at={at}
      onChoose={(id) => choose(entries.find((entry) => entry.id === id)!)}
      onClose={onClose}
    />
  );
}

interface OthersProps extends Pick<ContextMenuProps, 'at' | 'onClose' | 'say'> {
  readonly command: CatalogCommand;
  readonly args: CommandArgs;
  readonly size: number;
}

/** For a command between two servers: the other one. */
function OtherServers({ command, args, size, at, onClose, say }: OthersProps) {
  const { name } = extraParameterOf(command, args)!;
  const others = range(1, size + 1).filter((id) => !Object.values(args).includes(id));
  return (
    <LazyMenu
      label={stageText.to(command.label)}
      items={others.map((id) => ({ id: String(id), label: stageText.thing({ kind: 'server', server: id }) }))}
      at={at}
      onChoose={(id) => {
        onClose();
        void actions.command(command.id, { ...args, [name]: Number(id) }).then(say);
      }}
      onClose={onClose}
    />
  );
}

/** Does what needs no figure. */
export function runStageAction(
  thing: StageTarget,
  act: Exclude<StageAction['act'], { kind: 'ask' }>,
  say: (sentence: string) => void,
) {
  if (act.kind === 'command') return void actions.command(act.name, act.args).then(say);
  if (act.kind === 'search') return actions.openModelChecker(act.ask);
  actions.select(thing);
  if (act.kind === 'inspect') actions.openPanel('inspect');
  else actions.openDialog(act.kind);
}
