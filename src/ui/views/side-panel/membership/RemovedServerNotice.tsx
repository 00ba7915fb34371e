import { useShallow } from 'zustand/shallow';
import { unawareRemovedServers } from '../../../components/membership/replacement.ts';
import { Button } from '../../../kit/controls/index.ts';
import { preventsDisruptiveServers, useStore } from '../../../store/index.ts';
import { scrollFormIntoView, useCommand } from '../shared/CommandButtons.tsx';
import { RejectionMessage } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import styles from './membership.module.css';
import panel from '../shared/parts.module.css';

const labels = {
  disturbs: (id: number) =>
    `${sidePanelText.server(id)} is no member any more, and nobody tells it. It stands for election again and again, and can depose the leader each time (MC-12).`,
  asksInVain: (id: number, isIgnored: boolean) =>
    `${sidePanelText.server(id)} is no member any more, and nobody tells it. It goes on asking for votes. The others hear their leader, and ${isIgnored ? 'ignore it' : 'refuse'}.`,
  switchOff: (id: number) => `Switch ${sidePanelText.server(id)} off`,
  ignore: 'Let the others ignore it',
  ignoreHelp: 'Switches on CheckQuorum and Loyal voters.',
} as const;

/** Who was removed and runs on: what it will do, and what helps. */
export function RemovedServerNotice({ server }: { readonly server?: number }) {
  const ids = useStore(useShallow(unawareRemovedServers)).filter((id) => server === undefined || id === server);
  const options = useStore((state) => state.network.options);
  const { checkQuorum, stickiness } = options;
  const { run, problem } = useCommand();
  const isProtected = preventsDisruptiveServers(options);
  const ignore = async () => {
    if (!checkQuorum) await run('setOption', { option: 'checkQuorum', state: 'on' });
    if (!stickiness) await run('setOption', { option: 'stickiness', state: 'on' });
  };
  return ids.map((id) => (
    <div key={id} className={styles.unaware}>
      <p ref={scrollFormIntoView}>{isProtected ? labels.asksInVain(id, stickiness) : labels.disturbs(id)}</p>
      <div className={panel.commands}>
        <Button onClick={() => void run('crash', { server: id })}>{labels.switchOff(id)}</Button>
        {!isProtected && (
          <Button title={labels.ignoreHelp} onClick={() => void ignore()}>
            {labels.ignore}
          </Button>
        )}
        <RejectionMessage text={problem} />
      </div>
    </div>
  ));
}
