/** Lets a long search stop and continue, so that it never blocks its worker for long. */

/** Wherever it can stop, a search yields the number of positions that it has tried since it last did. */
export type Search<Result> = Generator<number, Result, void>;

export interface SearchProgress<Result> {
  /** Undefined until the search has finished. */
  readonly result?: Result;
  readonly positionCount: number;
}

/** Each call makes some progress, even if its time is already up. */
export type ContinueSearch<Result> = (isOutOfTime: () => boolean) => SearchProgress<Result>;

/** If the search throws an error, the next call starts it again. */
export function startSearch<Result>(createSearch: () => Search<Result>): ContinueSearch<Result> {
  let search = createSearch();
  let step: IteratorResult<number, Result> | undefined;
  let positionCount = 0;
  return (isOutOfTime) => {
    while (!step?.done) {
      try {
        step = search.next();
      } catch (error) {
        search = createSearch();
        positionCount = 0;
        throw error;
      }
      if (step.done) break;
      positionCount += step.value;
      if (isOutOfTime()) return { positionCount };
    }
    return { result: step.value, positionCount };
  };
}

export const finishSearch = <Result>(search: Search<Result>): Result => startSearch(() => search)(() => false).result!;
