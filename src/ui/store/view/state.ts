/** How the page looks at the run, and what it says of it. */
import type { ModelCheckRequest, ModelCheckStart } from '../../../workers/model-checker/protocol.ts';
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { ServerId, Term } from '../../../raft/core/types.ts';
import type { ExplanationQuery } from '../../../history/index.ts';
import type { EventId, MessageId } from '../../../sim/state/types.ts';

export interface ViewState {
  /** What lies over the run, which is kept below it as it is. */
  readonly page: 'run' | 'library' | 'editor' | 'lessons' | 'quiz' | 'experiment' | 'setLogs' | 'asking' | 'game';
  /** What "Can this happen?" opens with. */
  readonly ask: ModelCheckPreset;
  /** A compact picture within somebody else's page; see the README of `app`. */
  readonly embedded: boolean;
  /** For how many servers "Set the logs" has room: the number chosen last, there or for a new run. */
  readonly logsToSet: number;
  readonly headline: HeadlineText;
  readonly narration: { readonly polite: string; readonly alert: string };
  readonly selection: Selection;
  readonly tool: StageTool;
  /** The server through whose eyes we look; 0 = nobody's. */
  readonly viewAs: ServerId;
  /** The timeline, or the same rows large, as the space-time diagram. */
  readonly dock: 'timeline' | 'spaceTime';
  readonly panelTab: PanelTab;
  readonly panelOpen: boolean;
  /** The rule that the Rules panel has open; '' = none. */
  readonly rule: RuleId | '';
  /** Asked in so many words, "why is there no leader?"; null: Why? follows the selection. */
  readonly question: ExplanationQuery | null;
  /** Phones show one view at a time. */
  readonly phoneView: 'stage' | 'logs' | 'events' | 'more';
  readonly theme: 'system' | 'light' | 'dark';
  readonly reducedMotion: boolean;
  readonly singleKeys: boolean;
  readonly verbosity: 'all' | 'key' | 'off';
  readonly dialog:
    | 'none'
    | 'search'
    | 'keys'
    | 'newRun'
    | 'write'
    | 'read'
    | 'goTo'
    | 'runUntil'
    | 'stops'
    | 'bookmarks'
    | 'branches'
    | 'share'
    | 'code'
    | 'members'
    | 'sixWays'
    | 'history'
    | 'stretch';
  readonly notices: readonly Notice[];
  readonly hint: 'crashLeader' | 'none';
}

/** A question about all runs. Without a start it is about the present moment; `next`: what could come next? */
export interface ModelCheckPreset {
  readonly start?: ModelCheckStart;
  readonly question?: ModelCheckRequest['question'] | 'next';
}

export type Selection =
  | { readonly kind: 'none' }
  | { readonly kind: 'server'; readonly server: ServerId }
  | { readonly kind: 'client'; readonly client: number }
  | { readonly kind: 'message'; readonly message: MessageId }
  | { readonly kind: 'link'; readonly from: ServerId; readonly to: ServerId }
  | { readonly kind: 'entry'; readonly server: ServerId; readonly index: number; readonly term: Term }
  | { readonly kind: 'event'; readonly event: EventId };

export type StageTool = 'select' | 'partition' | 'cut' | 'members';
export type PanelTab = 'why' | 'events' | 'rules' | 'inspect' | 'safety' | 'network' | 'notes';

/** The one sentence that is always true (design §1) and its supporting line. */
export interface HeadlineText {
  readonly term: Term;
  readonly text: string;
  readonly support: string;
  readonly broken: boolean;
}

/** A sentence for the user about something that could not be done or is worth knowing. */
export interface Notice {
  readonly id: number;
  readonly tone: 'info' | 'problem';
  readonly text: string;
  /** Where it was caused: a form field id, a server... '' = general. */
  readonly at: string;
  /** A button beside it. */
  readonly act?: { readonly label: string; run(): void };
}

export const initialViewState: ViewState = {
  page: 'run',
  ask: {},
  embedded: false,
  logsToSet: 5,
  headline: { term: 0, text: '', support: '', broken: false },
  narration: { polite: '', alert: '' },
  selection: { kind: 'none' },
  tool: 'select',
  viewAs: 0,
  dock: 'timeline',
  panelTab: 'why',
  panelOpen: true,
  rule: '',
  question: null,
  phoneView: 'stage',
  theme: 'system',
  reducedMotion: false,
  singleKeys: true,
  verbosity: 'key',
  dialog: 'none',
  notices: [],
  hint: 'none',
};
