import { sort } from 'd3';
import { nextDecision } from '../../../components/quorum/pending-decisions.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { Button } from '../../../kit/controls/index.ts';
import { MessageGlyph, RoleGlyph } from '../../../kit/glyphs/index.ts';
import { messageAccessibleName, plural } from '../../../../narration/index.ts';
import { actions, useStore, type Selection } from '../../../store/index.ts';
import { ManualOperations } from '../clients/ManualOperations.tsx';
import { InspectClient } from '../clients/InspectClient.tsx';
import { MembershipSection } from '../membership/MembershipSection.tsx';
import { QuorumSection } from '../membership/QuorumSection.tsx';
import { MissingSelection, TextButton, PanelNote, TabScrollArea, PanelSection } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import { BranchComparison } from './BranchComparison.tsx';
import { InspectEntry } from './InspectEntry.tsx';
import { InspectEvent } from './InspectEvent.tsx';
import { InspectLink } from './InspectLink.tsx';
import { InspectMessage } from './InspectMessage.tsx';
import { InspectServer } from './InspectServer.tsx';
import styles from './InspectTab.module.css';

const labels = {
  nothing: 'Select a server, message, link, log entry or event to inspect it.',
  servers: 'Servers',
  messages: 'Messages in flight',
  noMessages: 'No messages in flight.',
  pauseToChoose: (count: number) => `${count} ${plural(count, 'message', 'messages')} in flight. Pause to select one.`,
  more: (count: number) => `${count} more ${plural(count, 'message is', 'messages are')} not listed.`,
} as const;

/** The Inspect tab: the state and actions of the selection, below the branch comparison if one is open. */
export function InspectTab() {
  const selection = useStore((state) => state.selection);
  const size = useStore((state) => state.serverCount);
  // 0 if no comparison is open.
  const comparedBranch = useStore((state) => state.comparedBranch);
  return (
    <TabScrollArea className={styles.scroll}>
      {comparedBranch !== 0 && <BranchComparison otherBranchId={comparedBranch} />}
      {!(comparedBranch !== 0 && selection.kind === 'none') && <SelectionDetails selection={selection} size={size} />}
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
        <InspectServer key={selection.server} id={selection.server} />
      ) : (
        <MissingSelection kind="server" />
      );
    case 'client':
      return <InspectClient id={selection.client} />;
    case 'message':
      return <InspectMessage key={selection.message} id={selection.message} />;
    case 'link':
      return exists(selection.from) && exists(selection.to) ? (
        <InspectLink key={`${selection.from}-${selection.to}`} from={selection.from} to={selection.to} />
      ) : (
        <MissingSelection kind="link" />
      );
    case 'entry':
      return <InspectEntry {...selection} />;
    case 'event':
      return <InspectEvent id={selection.event} />;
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
      <ManualOperations />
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
