import { useId, type ReactNode } from 'react';
import styles from './Slider.module.css';

/** A range input with a label and a field for its value. */
export function Slider(props: {
  readonly label: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  /** The formatted value, such as "12 ms". */
  readonly valueText: string;
  readonly onChange: (value: number) => void;
  /** A field for typing the same value. */
  readonly valueEditor: ReactNode;
}) {
  const id = useId();
  return (
    <div className={styles.slider}>
      <label htmlFor={id}>{props.label}</label>
      {props.valueEditor}
      <input
        id={id}
        type="range"
        min={props.min}
        max={props.max}
        step={props.step}
        value={props.value}
        aria-valuetext={props.valueText}
        onChange={(event) => props.onChange(Number(event.currentTarget.value))}
      />
    </div>
  );
}
