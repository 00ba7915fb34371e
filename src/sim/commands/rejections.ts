/** The reasons why a command can be rejected, and their text. */

export const NO_MAJORITY_TEXT =
  'A membership change needs a majority of the voters to be running and connected. Restart or reconnect them first. Forcing a new cluster without a majority is outside Raft and can lose committed data.';

const SENTENCES = {
  unknownServer: ({ server, servers }) =>
    servers === 1
      ? `There is no S${server}: this cluster has S1 alone.`
      : `There is no S${server}: this cluster has S1 to S${servers}.`,
  notStarted: ({ server }) => `S${server} has not started yet. Let the run go on first.`,
  serverIsDown: ({ server }) => `S${server} is down. Restart it first.`,
  serverIsNotDown: ({ server }) => `S${server} is running already.`,
  serverIsPaused: ({ server }) => `S${server} is paused. Resume it first.`,
  serverIsNotPaused: ({ server }) => `S${server} is not paused.`,
  leaderHasNoTimer: ({ server }) => `S${server} leads, so it waits for no other leader.`,
  noHeartbeat: ({ server }) => `S${server} does not lead, so it sends no heartbeats.`,
  nothingToWrite: ({ server }) => `S${server} has no disk write under way.`,
  sameServer: ({ server }) => `A link needs two servers, and both are S${server}.`,
  linkIsCut: ({ from, to }) => `The link from S${from} to S${to} is cut already.`,
  linkIsOpen: ({ from, to }) => `The link between S${from} and S${to} is open already.`,
  wayIsOpen: ({ from, to }) => `The link from S${from} to S${to} is open already.`,
  linkIsSo: ({ from, to }) => `The link from S${from} to S${to} is like that already.`,
  clientLinksAreSo: ({ client }) => `The links of C${client} are like that already.`,
  clockRunsSo: ({ server, rate }) => `The clock of S${server} runs at ${rate} % already.`,
  readsAreSo: ({ how }) => `Clients read ${how} already.`,
  nothingIsCut: () => 'No link is cut.',
  oneSide: () => 'A partition needs two sides, and this one has all servers on one.',
  sidesAsTheyAre: () => 'The servers are cut into these sides already.',
  messageGone: ({ message }) => `Message m${message} is no longer on its way.`,
  messageUnknown: ({ message }) => `No message m${message} has been sent yet.`,
  messageIsHeld: ({ message }) => `Message m${message} is held already.`,
  messageIsNotHeld: ({ message }) => `Message m${message} is not held.`,
  manualClock: () => 'With the manual clock every message waits. Choose Deliver now.',
  clockIsSo: ({ clock }) => (clock === 'manual' ? 'The clock is in your hands already.' : 'The clock runs already.'),
  ruleIsSo: ({ rule, state }) => `Rule ${rule} is ${state} already.`,
  ruleHasRival: ({ rule, change }) =>
    `Rule ${rule} is off (${change}) and concerns the same decision. Switch it on first.`,
  optionIsSo: ({ option, state }) => `${option} is ${state} already.`,
  presetIsSo: ({ preset }) => `The options are ${preset} already.`,
  notApplied: ({ server, index, applied }) =>
    applied === 0
      ? `S${server} has applied nothing yet, so there is nothing that a snapshot could hold.`
      : `S${server} has applied entries up to ${applied}. A snapshot cannot go as far as entry ${index}.`,
  nothingToCompact: ({ server, index, last }) =>
    last === 0 && index === 0
      ? `S${server} has applied nothing yet, so there is nothing that a snapshot could hold.`
      : `The snapshot of S${server} holds all up to entry ${last} already.`,
  leadsNobody: ({ server }) => `S${server} does not lead, so it has nothing to hand over.`,
  leadsAlready: ({ server }) => `S${server} leads already. Name another server to hand over to.`,
  handsOverAlready: ({ server, to }) => `S${server} is handing over to S${to} already.`,
  checksNothing: ({ server }) => `S${server} has no quorum to check: it does not lead, or CheckQuorum is off.`,
  waitsForNobody: ({ server }) => `S${server} counts on no leader now, and waits for no new server to catch up.`,
  nobodyLeads: () => 'Nobody leads now, so nobody can change the members. Wait for a leader.',
  electionDeadlock: () =>
    'A membership change needs a leader, and no server can be elected anymore. Why? explains the deadlock.',
  noMajority: () => NO_MAJORITY_TEXT,
  cannotChange: ({ server }) => `S${server} does not lead, so it cannot change the members. Ask whoever leads.`,
  noMember: ({ server }) => `S${server} is no member of the cluster.`,
  notTheNext: ({ server, next }) => `There is no S${server} yet. The next new server is S${next}.`,
  cannotLead: ({ server }) => `S${server} is no voter, so it cannot lead. Make it a voter first.`,
  lastMember: ({ server }) => `S${server} is the only voter. Add another one first.`,
  votesAlready: ({ server }) => `S${server} is a voter already, or is about to be one.`,
  learnsAlready: ({ server }) => `S${server} is a learner already, or is about to be one.`,
  membersAreSo: () => 'These are the members already, or are about to be.',
  membersUnsettled: ({ server }) =>
    `S${server} has not applied its latest configuration entry, so switching now could allow two leaders in one term. Wait until it has.`,
  staleLeader: ({ server }) =>
    `S${server} is still the leader of an old term, so switching now could lose committed entries. Wait until it has stepped down.`,
  configurationInFlight: ({ server, index }) =>
    `Configuration entry ${index} is still on its way to S${server}, so switching now could allow two leaders in one term. Wait until S${server} has applied it, or the message is lost.`,
  tooManyServers: ({ servers }) => `A run has at most ${servers} servers.`,
  outOfRange: ({ problem }) => String(problem),
  dialStandsThere: ({ dial, value }) => `${dial} stands at ${value} already.`,
} satisfies Record<string, (facts: RejectionFacts) => string>;

export type CommandRejectionReason = keyof typeof SENTENCES;

type RejectionFacts = Readonly<Record<string, number | string>>;

export interface CommandRejection {
  readonly reason: CommandRejectionReason;
  /** The values that its sentence mentions. */
  readonly facts: RejectionFacts;
}

/** Says why the command was rejected, and what to do instead. */
export const commandRejectionText = ({ reason, facts }: CommandRejection): string => SENTENCES[reason](facts);
