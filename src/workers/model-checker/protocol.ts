/** The model checker worker's API. A worker runs at most one check, and the page cancels it by terminating the worker. */
import type { ClaimId } from '../../model-checker/claims/index.ts';
import type { Index, MutantId, RoleName, ServerId, Term } from '../../raft/index.ts';
import type { EventRow, Moment } from '../../history/index.ts';
import type { MessageSummary, Run, RunCommand, ServerStatus } from '../../sim/index.ts';
import type { LogCell } from '../../sim/analysis/log-cell.ts';
import type {
  ModelCheckBounds,
  ModelChoice,
  RuleNecessity,
  WitnessRun,
  ModelCheckProgress,
  NextOutcome,
  ModelCheckQuery,
  DescribedStep,
} from '../../model-checker/types.ts';

/** Where a search begins. `off`: a rule that is switched off there, for the search alone. */
export type ModelCheckStart = { readonly off?: MutantId | undefined } & (
  | { readonly kind: 'moment'; readonly run: Run; readonly moment: Moment }
  | { readonly kind: 'small' }
  /** Where the lack of a rule shows; with `on`, the same cluster with all rules on. */
  | { readonly kind: 'rule'; readonly rule: MutantId; readonly on?: boolean }
  | { readonly kind: 'logs'; readonly logs: readonly (readonly Term[])[] }
  | { readonly kind: 'claim'; readonly claim: ClaimId }
);

export interface ModelCheckRequest {
  readonly start: ModelCheckStart;
  readonly question: ModelCheckQuery;
  readonly bounds: ModelCheckBounds;
  /** Steps that are taken before the search begins. */
  readonly after?: readonly ModelChoice[];
}

export interface ModelCheckerApi {
  /** Suggests bounds for a query. If `question` is null, it uses the query that comes with the start. */
  proposeCheck(params: {
    readonly start: ModelCheckStart;
    readonly question: ModelCheckQuery | null;
  }): ModelCheckProposal;
  getRuleNecessity(params: { readonly rule: MutantId }): RuleNecessity;
  /** Starts this worker's check and returns its assumptions. */
  startCheck(params: ModelCheckRequest): readonly string[];
  /** Continues the check for about `budgetMs` of wall time and returns its progress. */
  continueCheck(params: { readonly budgetMs: number }): ModelCheckUpdate;
  getNextOutcomes(params: { readonly start: ModelCheckStart }): readonly NextOutcome[];
  playChoices(params: { readonly start: ModelCheckStart; readonly choices: readonly ModelChoice[] }): RunDiagram;
  getGameLevels(): readonly GameLevel[];
  /** The position after the player has taken the steps in `after`. */
  getGamePosition(params: ModelCheckRequest): GamePosition;
}

export interface ModelCheckProposal {
  readonly cluster: RunDiagramCluster;
  /** The rules that are off. */
  readonly unsafe: readonly MutantId[];
  readonly question: ModelCheckQuery;
  readonly bounds: ModelCheckBounds;
}

export interface ModelCheckUpdate {
  readonly progress: ModelCheckProgress;
  /** Wall milliseconds of searching since it was opened. */
  readonly took: number;
  readonly found: RunDiagram | null;
}

export interface GameLevel {
  readonly rule: MutantId;
  readonly property: string;
  /** The steps of a shortest run that breaks it. */
  readonly par: number;
  readonly question: ModelCheckQuery;
  readonly bounds: ModelCheckBounds;
}

export interface GamePosition {
  readonly run: RunDiagram;
  readonly isBroken: boolean;
  readonly next: readonly DescribedStep[];
}

/** Steps of a search with all that their picture shows. */
export interface RunDiagram extends Pick<WitnessRun, 'run' | 'start' | 'decisive'> {
  /** What `run` has more than the run of its start had at that moment. */
  readonly added: readonly RunCommand[];
  /** How its steps break a safety property; '' where they do not. */
  readonly broken: string;
  readonly before: RunDiagramCluster;
  readonly steps: readonly RunDiagramStep[];
}

export interface RunDiagramStep extends DescribedStep {
  readonly end: Moment;
  /** The events in which a rule acted or refused. */
  readonly rows: readonly EventRow[];
  /** What arrived at servers from servers: a request, then perhaps its answer. */
  readonly messages: readonly (MessageSummary & { readonly term: Term })[];
  readonly after: RunDiagramCluster;
}

export interface RunDiagramCluster {
  /** S1 stands first. */
  readonly servers: readonly RunDiagramServer[];
  /** The length of the longest log. */
  readonly longest: Index;
}

/** Of longer logs the end is told. */
export const MAX_DIAGRAM_ENTRIES = 12;

export interface RunDiagramServer {
  readonly id: ServerId;
  readonly status: ServerStatus;
  readonly role: RoleName;
  readonly term: Term;
  /** What it has at the last indices of the longest log. */
  readonly entries: readonly LogCell[];
}
