/** A reader completes an observation or a message when later lines say more about it. */
export type Mutable<T> = { -readonly [Field in keyof T]: T[Field] };
