import { sort } from 'd3';
import type { ReactNode } from 'react';
import { nextDecision } from '../../../components/quorum/pending-decisions.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { Button } from '../../../kit/controls/index.ts';
import { MessageGlyph, RoleGlyph } from '../../../kit/glyphs/index.ts';
import { messageAccessibleName, plural } from '../../../../narration/index.ts';
import { actions, useStore, type Selection } from '../../../store/index.ts';
import { ClientDetails } from '../clients/ClientDetails.tsx';
import { MembershipSection } from '../membership/MembershipSection.tsx';
import { QuorumSection } from '../membership/QuorumSection.tsx';
import { MissingSelection, TextButton, PanelNote, TabScrollArea, PanelSection } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import { WhySection } from '../why/WhySection.tsx';
import { BranchComparison } from './BranchComparison.tsx';
import { EntryDetails } from './EntryDetails.tsx';
import { EventDetails } from './EventDetails.tsx';
import { LinkDetails } from './LinkDetails.tsx';
import { MessageDetails } from './MessageDetails.tsx';
import { ServerDetails } from './ServerDetails.tsx';
import styles from './DetailsTab.module.css';

const labels = {
  nothing: 'Select a server, message, link, log entry or event to inspect it.',
  servers: 'Servers',
  messages: 'Messages in flight',
  noMessages: 'No messages in flight.',
  pauseToChoose: (count: number) => `${count} ${plural(count, 'message', 'messages')} in flight. Pause to select one.`,
  more: (count: number) => `${count} more ${plural(count, 'message is', 'messages are')} not listed.`,
} as const;

/** The Inspect tab: the state and actions of the selection, below the branch comparison if one is open. */
export function DetailsTab({ children }: { readonly children?: ReactNode }) {
  const selection = useStore((state) => state.selection);
  const size = useStore((state) => state.serverCount);
  // 0 if no comparison is open.
  const comparedBranch = useStore((state) => state.comparedBranch);
  return (
    <TabScrollArea className={styles.scroll}>
      {children}
      {comparedBranch !== 0 && <BranchComparison otherBranchId={comparedBranch} />}
      {!(comparedBranch !== 0 && selection.kind === 'none') && <SelectionDetails selection={selection} size={size} />}
      <WhySection />
    </TabScrollArea>
  );
}

function SelectionDetails({ selection, size }: { selection: Selection; size: number }) {
  const exists = (id: number) => id >= 1 && id <= size;
  switch (selection.kind) {
    case 'none':
      return <ClusterOverview />;
    case 'server':
      return exists(selection.server) ? (
        <ServerDetails key={selection.server} id={selection.server} />
      ) : (
        <MissingSelection kind="server" />
      );
    case 'client':
      return <ClientDetails id={selection.client} />;
    case 'message':
      return <MessageDetails key={selection.message} id={selection.message} />;
    case 'link':
      return exists(selection.from) && exists(selection.to) ? (
        <LinkDetails key={`${selection.from}-${selection.to}`} from={selection.from} to={selection.to} />
      ) : (
        <MissingSelection kind="link" />
      );
    case 'entry':
      return <EntryDetails {...selection} />;
    case 'event':
      return <EventDetails id={selection.event} />;
  }
}

const MAX_LISTED = 20;

/** Shown when nothing is selected: the next quorum that the cluster needs, and lists of things to select. */
function ClusterOverview() {
  const servers = useStore((state) => state.servers).slice(1);
  const playing = useStore((state) => state.playing);
  const decision = nextDecision(
    useStoreFields('serverCount', 'servers', 'membership', 'network', 'logs', 'disabledRules'),
  );
  return (
    <>
      {decision && <QuorumSection decision={decision} />}
      <MembershipSection />
      <PanelNote size="body">{labels.nothing}</PanelNote>
      <PanelSection title={labels.servers}>
        <div className={styles.row}>
          {servers.map(({ id, role, status, currentTerm }) => (
            <Button key={id} onClick={() => actions.select({ kind: 'server', server: id })}>
              <RoleGlyph role={role} status={status} term={currentTerm} size={20} />
              {sidePanelText.server(id)}
            </Button>
          ))}
        </div>
      </PanelSection>
      <PanelSection title={labels.messages}>{playing ? <MessageCount /> : <MessageList />}</PanelSection>
    </>
  );
}

/** Replaces the message list during playback, when the list would change too fast to pick from. */
function MessageCount() {
  const count = useStore((state) => state.messagesInFlight.length + state.omittedMessageCount);
  return <PanelNote>{count === 0 ? labels.noMessages : labels.pauseToChoose(count)}</PanelNote>;
}

function MessageList() {
  const messages = useStore((state) => state.messagesInFlight);
  const omittedCount = useStore((state) => state.omittedMessageCount);
  const clock = useStore((state) => state.clock);
  if (messages.length === 0) return <PanelNote>{labels.noMessages}</PanelNote>;
  const messagesByArrival = sort(messages, ({ deliverAt }) => deliverAt);
  const unlistedCount = Math.max(0, messagesByArrival.length - MAX_LISTED) + omittedCount;
  return (
    <>
      <ul className={styles.messages}>
        {messagesByArrival.slice(0, MAX_LISTED).map((message) => (
          <li key={message.id}>
            <TextButton onClick={() => actions.select({ kind: 'message', message: message.id })}>
              <MessageGlyph kind={message.kind} term={message.term} entryCount={message.count} size={24} />
              {messageAccessibleName(message, clock)}
            </TextButton>
          </li>
        ))}
      </ul>
      {unlistedCount > 0 && <PanelNote>{labels.more(unlistedCount)}</PanelNote>}
    </>
  );
}
