import type { ClaimId } from '../../model-checker/claims/index.ts';

/** A scenario file and its metadata in the library. */
export interface LibraryScenario {
  /** The name in links, as in `#figure-8`. */
  readonly name: string;
  /**
   * The number at the top of the scenario's golden transcript, which is its expected output in the tests. Related
   * scenarios share a number.
   */
  readonly number: number;
  /** The folder that contains the file. `families.ts` says where the UI lists the scenario. */
  readonly group: string;
  /** The JSON text of the file, for `readScenario`. */
  readonly text: string;
  /**
   * The ids of the statements about all runs that the model checker verifies, and that the scenario's notes rely on.
   * The list is empty if words such as "always" refer only to this run.
   */
  readonly claims?: readonly ClaimId[];
}
