/** Errors that carry a message out of the nested payload decoders. `readLink` catches them. */

/** What stands there is no run. */
export class InvalidLinkError extends Error {}

/** What stands there may well be one, but a newer version of this program has made it. */
export class NewerLinkError extends Error {}
