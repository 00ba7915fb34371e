/** The notices that are currently shown. */
export interface NoticeState {
  readonly notices: readonly Notice[];
}

/** A sentence for the user about something that could not be done or is worth knowing. */
export interface Notice {
  readonly id: number;
  readonly tone: 'info' | 'problem';
  readonly text: string;
  /** Where it was caused: a form field id, a server... '' = general. */
  readonly place: string;
  /** A button beside it. */
  readonly button?: { readonly label: string; run(): void };
}

export const initialNoticeState: NoticeState = { notices: [] };
