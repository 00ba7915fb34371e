/** What a link says: which run to open, at which moment, and what to look at. */
import type { ScenarioQuestion } from '../scenario/types.ts';
import type { StoredBranches, Moment } from '../../history/index.ts';
import type { Micros, PresetId, Run } from '../../sim/index.ts';
import type { RuleId } from '../../raft/catalog/index.ts';

export type ParsedLink =
  | { readonly kind: 'none' }
  /** `#1<payload>`: a run by its parts. */
  | { readonly kind: 'run'; readonly shared: SharedRun }
  /** `#figure-8?at=1.288.2&view=space-time`: a scenario of the library, by its name. */
  | {
      readonly kind: 'scenario';
      readonly name: string;
      readonly place: LinkPosition | null;
      readonly look: LinkViewState;
    }
  /** `#lesson/losing-a-leader/acked`: a lesson at a step, by their ids; `step` '': where the reader stopped. */
  | { readonly kind: 'lesson'; readonly lesson: string; readonly step: string }
  /** `#lessons`: the list of them. */
  | { readonly kind: 'lessons' }
  /** `#experiment`: the page of the trials with random timeouts. */
  | { readonly kind: 'experiment' }
  /** `#break-it`: the game. */
  | { readonly kind: 'game' }
  /** `#cluster?seed=7&servers=9&options=etcd`: a fresh cluster. */
  | { readonly kind: 'cluster'; readonly seed?: number; readonly servers?: number; readonly preset?: PresetId }
  | UnreadableLink;

export interface UnreadableLink {
  readonly kind: 'unreadable';
  /** What is wrong, where, and what to do, in one sentence or two. */
  readonly problem: string;
  /** The text as it stood there, to be copied. */
  readonly text: string;
}

/** A moment as people and links write it: the time, after so many events taken at that very instant. */
export interface LinkPosition {
  readonly at: Micros;
  readonly taken: number;
}

export interface SharedRun {
  /** The branch that is shown; its `simulatorVersion` is that of whoever made the link. */
  readonly run: Run;
  /** All branches where there are several. */
  readonly branches: StoredBranches | null;
  readonly moment: Moment;
  /** How far the shown branch is known. */
  readonly end: Moment;
  readonly look: LinkViewState;
  /** What the sender called it; '' for nothing. */
  readonly title: string;
  /** What is told in it: the name of its scenario in the library, or steps of its own; absent for nothing. */
  readonly story?: string | readonly SharedStep[];
}

/** What is said and asked at a moment of a run. */
export interface SharedStep {
  readonly moment: Moment;
  readonly note: string;
  /** Step labels aren't in a link, so `until` is '' or `end`. If no answer is right, the sender withheld the solution. */
  readonly question: ScenarioQuestion | null;
}

/** What travels of what the sender looked at; what is left out stands at its default. */
export interface LinkViewState {
  readonly view?: 'space-time' | 'logs';
  readonly tab?: string;
  /** "S3", "m7", "S1-S2", "S1:4", "e120". */
  readonly selection?: string;
  /** Through whose eyes. */
  readonly as?: number;
  readonly rule?: RuleId;
}
