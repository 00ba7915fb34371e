import { range } from 'd3';
import { useState } from 'react';
import { clientLine, selectClient } from '../../../components/client.ts';
import { turnedLink } from '../../../components/clientSettings.ts';
import { useFields } from '../../../components/useFields.ts';
import { Button } from '../../../design/controls/index.ts';
import type { WayId } from '../../../sim/index.ts';
import { actions, catalog, useStore } from '../../../store/index.ts';
import { useCommand } from '../Commands.tsx';
import { Gone, Problem, Section, Title } from '../parts.tsx';
import { shared } from '../words.ts';
import styles from './clients.module.css';
import { OperationForm } from './OperationForm.tsx';
import { Operations } from './Operations.tsx';
import { Settings } from './Settings.tsx';
import { Ways } from './Ways.tsx';

const words = {
  title: (id: number) => `Client C${id}`,
  idle: 'has asked for nothing lately',
  clients: 'Clients',
  add: 'Add a client',
  use: (how: string) => `Let all read ${how}`,
  links: (id: number) => `Cut C${id} off from`,
  linksNote: 'A partition of the servers leaves the links of clients alone.',
} as const;

const selectOne = (client: number) => actions.select({ kind: 'client', client });

/** One client, and all that is set for clients. What changes while the run plays comes last, so that no control moves. */
export function InspectClient({ id }: { readonly id: number }) {
  const exists = useStore(({ network }) => id <= network.clients.length);
  if (!exists) return <Gone kind="client" />;
  return (
    <>
      <Title title={words.title(id)} lead={<Knows id={id} />} />
      <Others id={id} />
      <OperationForm key={id} />
      <Reading />
      <Links id={id} />
      <Settings client={id} />
      <Operations />
    </>
  );
}

function Knows({ id }: { readonly id: number }) {
  const knows = useStore((state) => selectClient(state, id));
  return knows ? clientLine(knows)[0] : words.idle;
}

function Others({ id }: { readonly id: number }) {
  const count = useStore(({ network }) => network.dials.clients);
  const { run, problem } = useCommand();
  const add = async () => {
    if ((await run('setDial', { dial: 'clients', value: count + 1 })) === '') selectOne(count + 1);
  };
  return (
    <div className={styles.row} role="group" aria-label={words.clients}>
      <Button onClick={() => void add()}>{words.add}</Button>
      {range(1, count + 1).map((client) => (
        <Button key={client} aria-pressed={client === id} onClick={() => selectOne(client)}>
          {shared.client(client)}
        </Button>
      ))}
      <Problem text={problem} />
    </div>
  );
}

function Reading() {
  const reads = useStore(({ network }) => network.reads);
  const [chosen, setChosen] = useState<WayId | null>(null);
  const { run, problem } = useCommand();
  const way = catalog.ways.find(({ id }) => id === (chosen ?? reads))!;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void run('setReads', { way: way.id }).then(() => setChosen(null));
      }}
    >
      <Ways value={way.id} onChange={setChosen} />
      <Button type="submit" className={styles.below} {...(way.id !== reads && { look: 'primary' })}>
        {words.use(way.how)}
      </Button>
      <Problem text={problem} />
    </form>
  );
}

function Links({ id }: { readonly id: number }) {
  const { network, size } = useFields('network', 'size');
  const { run, problem } = useCommand();
  const { cutFrom = [] } = network.clients[id - 1] ?? {};
  return (
    <Section title={words.links(id)} note={words.linksNote}>
      <div className={styles.row} role="group" aria-label={words.links(id)}>
        {range(1, size + 1).map((server) => (
          <Button
            key={server}
            aria-pressed={cutFrom.includes(server)}
            onClick={() => void run('cutClient', turnedLink(network, id, server))}
          >
            {shared.server(server)}
          </Button>
        ))}
      </div>
      <Problem text={problem} />
    </Section>
  );
}
