import { vi } from 'vitest';

/** The picture of Step by step is drawn only once it has a size. */
export function givePictureSize(): void {
  for (const side of ['clientWidth', 'clientHeight'] as const)
    vi.spyOn(HTMLElement.prototype, side, 'get').mockImplementation(function (this: HTMLElement) {
      return this.matches('[aria-label="Cluster and logs"] [data-view]') ? 700 : 0;
    });
}
