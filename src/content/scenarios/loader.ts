/**
 * Loads one scenario without the rest of the library. The unit of download is a topic, because with a file for each
 * scenario, the pages that list them all would need a hundred requests.
 */
import type { SyllabusTopicId } from '../lessons/types.ts';
import { SCENARIO_LISTINGS } from './families.ts';
import type { LibraryScenario } from './types.ts';

const TOPIC_LOADERS: Readonly<Record<SyllabusTopicId, () => Promise<readonly LibraryScenario[]>>> = {
  'first-steps': async () => (await import('./topics/first-steps.ts')).firstSteps,
  elections: async () => (await import('./topics/elections.ts')).elections,
  replication: async () => (await import('./topics/replication.ts')).replication,
  safety: async () => (await import('./topics/safety.ts')).safety,
  partitions: async () => (await import('./topics/partitions.ts')).partitions,
  persistence: async () => (await import('./topics/persistence.ts')).persistence,
  membership: async () => (await import('./topics/membership.ts')).membership,
  snapshots: async () => (await import('./topics/snapshots.ts')).snapshots,
  clients: async () => (await import('./topics/clients.ts')).clients,
  availability: async () => (await import('./topics/availability.ts')).availability,
};

/** Resolves with undefined if the library has no scenario with this name. */
export async function loadLibraryScenario(name: string): Promise<LibraryScenario | undefined> {
  const topicId = SCENARIO_LISTINGS.find((listing) => listing.name === name)?.topicId;
  return topicId && (await TOPIC_LOADERS[topicId]()).find((scenario) => scenario.name === name);
}
