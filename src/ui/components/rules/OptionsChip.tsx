import { actions, presetOf, type State, useStore } from '../../store/index.ts';
import styles from './rules.module.css';

const labels = {
  options: (label: string) => `Options: ${label}`,
  custom: 'Custom',
  tooltip: 'The servers use extensions to Figure 2. Click to see the protocol options.',
} as const;

const selectPreset = ({ network }: State) => presetOf(network.options);

/** Servers do something that the paper does not ask for. Without a no-op, as in many scenarios, they do less. */
export const selectUsesExtensions = (state: State): boolean => selectPreset(state)?.id !== 'paper';

/** In sight while servers go beyond the paper; leads to their options. */
export function OptionsChip() {
  const preset = useStore(selectPreset);
  if (preset?.id === 'paper') return null;
  return (
    <button
      type="button"
      className={styles.options}
      data-control=""
      title={labels.tooltip}
      onClick={actions.openOptions}
    >
      <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
        <path d="M1 4h12M1 10h12" />
        <circle cx="9" cy="4" r="2" />
        <circle cx="5" cy="10" r="2" />
      </svg>
      {labels.options(preset?.label ?? labels.custom)}
    </button>
  );
}
