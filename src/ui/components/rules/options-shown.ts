/** Whether the options of the run are unfolded above the rules: what speaks of them elsewhere leads there. */
import { create } from 'zustand';
import { actions } from '../../store/index.ts';

interface OptionsShown {
  readonly shown: boolean;
  /** Grows with every wish to see them: they may be unfolded and out of sight. */
  readonly wishes: number;
}

export const useOptionsShown = create<OptionsShown>()(() => ({ shown: false, wishes: 0 }));

export const showOptions = (shown: boolean): void =>
  useOptionsShown.setState(({ wishes }) => ({ shown, wishes: wishes + 1 }));

export function openOptions(): void {
  showOptions(true);
  actions.openPanel('rules');
}
