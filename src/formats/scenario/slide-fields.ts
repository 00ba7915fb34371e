import type { Focus } from '../focus.ts';

/** What an author can choose for the slide of a scenario's step. An omitted field is inferred from the step's text. */
export interface SlideFields {
  readonly headline?: string;
  /** What the slide's picture shows. */
  readonly focus?: Focus;
}

/** Copies the fields that are set. */
export const slideFieldsOf = ({ headline, focus }: SlideFields): SlideFields => ({
  ...(headline !== undefined && { headline }),
  ...(focus !== undefined && { focus }),
});
