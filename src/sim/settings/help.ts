/** The help text is separate from the definitions, so that the page and the worker don't download it at startup. */
import type { SettingId } from './settings.ts';

/** What each setting controls. */
export const SETTING_HELP: Readonly<Record<SettingId, string>> = {
  latency: 'The minimum time that a message takes to reach its destination.',
  jitter: 'The maximum random delay added to each message. With jitter, messages can arrive out of order.',
  loss: 'The percentage of messages that the network drops.',
  duplication: 'The percentage of messages between servers that are delivered twice.',
  electionTimeoutMin: 'The shortest time that a follower waits to hear from a leader before it starts an election.',
  electionTimeoutMax: 'Each election timeout is chosen at random between the minimum and this maximum.',
  heartbeatInterval: 'The time between the heartbeats that a leader sends to each follower.',
  diskLatency:
    'The time that a disk write takes. A message that depends on a write is not sent until the write finishes. If the server crashes, its unfinished writes are lost.',
  timerJitter: 'The maximum random delay added to each timer, to model imprecise clocks and schedulers.',
  writeRate: 'The rate at which each client sends writes automatically.',
  compactAfter:
    'The number of entries that a server applies before it takes its next snapshot. A value of 0 turns off automatic snapshots.',
  clients: 'The number of clients that send requests to the cluster.',
  readRate: 'The rate at which each client sends reads automatically. Slow responses lower the actual rate.',
  clientTimeout: 'The time that a client waits for a response before its request times out.',
  retries:
    'The maximum number of times that a client resends a write whose outcome is unknown. Retrying is safe only with client sessions.',
  maxSessions:
    'The maximum number of client sessions that servers keep. When a new session would exceed the limit, the least recently used session expires.',
  driftBound:
    'The leader shortens its lease to allow for clock drift. The lease is safe as long as no clock runs faster than the leader’s by more than this percentage.',
};
