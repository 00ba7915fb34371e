import { range } from 'd3';
import { useState } from 'react';
import { askedBy } from '../../components/commands.ts';
import { AmountForm } from '../../components/AmountForm.tsx';
import { LateMenu, LatePopup } from '../../design/controls/later.tsx';
import type { CommandArgs } from '../../sim/types.ts';
import { actions, type CatalogCommand, useStore } from '../../store/index.ts';
import { menuOf, type Offer, questionsAt, selectHasPages } from './acts.ts';
import styles from './Stage.module.css';
import type { Thing, World } from './things.ts';
import { words } from './words.ts';

interface ThingMenuProps {
  readonly thing: Thing;
  readonly world: World;
  readonly at: { readonly x: number; readonly y: number };
  /** Chosen already: what is missing is its figure. */
  readonly chosen?: Offer | undefined;
  readonly onClose: () => void;
  /** Why an act was refused. */
  readonly say: (sentence: string) => void;
}

/** What can be done to a server, a client, a message or a link; everything here is also a button in the side panel. */
export function ThingMenu({ thing, world, at, chosen, onClose, say }: ThingMenuProps) {
  const [asking, setAsking] = useState(chosen?.act.kind === 'ask' ? chosen.act : null);
  const hasPages = useStore(selectHasPages);
  const entries = [...menuOf(thing, world), ...(hasPages ? questionsAt(thing) : [])];
  const name = words.thing(thing);

  const choose = ({ act }: Offer) => {
    if (act.kind === 'ask') return setAsking(act);
    onClose();
    carryOut(thing, act, say);
  };
  if (asking && askedBy(asking.command, asking.args)?.type === 'server') {
    return <OtherServers {...asking} at={at} size={world.size} onClose={onClose} say={say} />;
  }
  return asking ? (
    <LatePopup label={name} at={at} onClose={onClose}>
      <div className={styles.figure}>
        <AmountForm {...asking} onDone={onClose} />
      </div>
    </LatePopup>
  ) : (
    <LateMenu
      label={name}
      items={entries}
      at={at}
      onChoose={(id) => choose(entries.find((entry) => entry.id === id)!)}
      onClose={onClose}
    />
  );
}

interface OthersProps extends Pick<ThingMenuProps, 'at' | 'onClose' | 'say'> {
  readonly command: CatalogCommand;
  readonly args: CommandArgs;
  readonly size: number;
}

/** For a command between two servers: the other one. */
function OtherServers({ command, args, size, at, onClose, say }: OthersProps) {
  const { name } = askedBy(command, args)!;
  const others = range(1, size + 1).filter((id) => !Object.values(args).includes(id));
  return (
    <LateMenu
      label={words.to(command.label)}
      items={others.map((id) => ({ id: String(id), label: words.thing({ kind: 'server', server: id }) }))}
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
export function carryOut(thing: Thing, act: Exclude<Offer['act'], { kind: 'ask' }>, say: (sentence: string) => void) {
  if (act.kind === 'command') return void actions.command(act.name, act.args).then(say);
  if (act.kind === 'search') return actions.askAllRuns(act.ask);
  actions.select(thing);
  if (act.kind === 'inspect') actions.openPanel('inspect');
  else actions.openDialog(act.kind);
}
