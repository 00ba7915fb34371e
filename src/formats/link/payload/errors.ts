/** Errors that carry a message out of the nested payload decoders. `readLink` catches them. */

/** The payload is not a valid run. */
export class InvalidLinkError extends Error {}

/** The payload may be valid, but it uses something that only a newer version of Raftarium understands. */
export class NewerLinkError extends Error {}
