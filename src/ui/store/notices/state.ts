/** The notices that are currently shown. */
export interface NoticeState {
  readonly notices: readonly Notice[];
}

/** A sentence for the user about something that could not be done or is worth knowing. */
export interface Notice {
  readonly id: number;
  readonly severity: 'info' | 'problem';
  readonly text: string;
  /** The part of the UI that the notice is about, such as 'transport' (the playback controls), or ''. */
  readonly topic: string;
  readonly button?: { readonly label: string; run(): void };
}

export const initialNoticeState: NoticeState = { notices: [] };
