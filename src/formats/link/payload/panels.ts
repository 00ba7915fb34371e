/** Encodes a story's panels as [1 if they are automatic, ...the ids of the marked steps]. An unmarked step's id is negated. */
import type { PanelChoices } from '../../scenario/types.ts';
import { linkMessages } from '../messages.ts';
import { InvalidLinkError } from './errors.ts';
import { isList, requireInteger } from './values.ts';

export const encodePanels = ({ isAutomatic, marks }: PanelChoices): unknown => [
  isAutomatic ? 1 : 0,
  ...marks.map(({ stepId, isPanel }) => (isPanel ? stepId : -stepId)),
];

/** Throws `InvalidLinkError`. */
export function decodePanels(raw: unknown, hasTurningPoints = false): PanelChoices {
  const [mode, ...ids] = isList(raw) ? raw.map(requireInteger) : [];
  if (mode !== 0 && mode !== 1) throw new InvalidLinkError(linkMessages.invalidRun);
  return {
    isAutomatic: mode === 1,
    ...(hasTurningPoints && { hasTurningPoints }),
    marks: ids.map((id) => ({ stepId: Math.abs(id), isPanel: id > 0 })),
  };
}
