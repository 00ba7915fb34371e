/** What tests look at behind the door. */
export { DueKind } from '../state/event-queue.ts';
export type { CheckId, Envelope, SimEvent, World } from '../index.ts';
