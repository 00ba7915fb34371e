export { Button, buttonClassName, IconButton, type ButtonProps } from './Button.tsx';
// Joins class names.
export { cx } from './cx.ts';
export { Dialog } from './Dialog.tsx';
export { recoverFocus, trackLastFocus } from '../focus/focus-recovery.ts';
export { NumberForm } from './NumberForm.tsx';
export * as icons from './icons.tsx';
export { NumberField } from './NumberField.tsx';
// An element is focused passively if it has the focus without being the target of keyboard navigation.
export { hasPassiveFocus, focusPassively, trackPassiveFocus } from '../focus/passive-focus.ts';
export { moveRovingFocus } from '../focus/roving-focus.ts';
export { Slider } from './Slider.tsx';
export { Tabs, tabPanelProps, type TabItem } from './Tabs.tsx';
export { ToggleGroup, type ToggleOption } from './ToggleGroup.tsx';
export { useTooltip } from './use-tooltip.tsx';
