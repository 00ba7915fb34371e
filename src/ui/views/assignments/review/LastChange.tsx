import type { ReactNode } from 'react';
import { Button } from '../../../kit/controls/index.ts';
import { canUndo, type SavedAssignment, undoLastChange, useGrading } from '../../../store/assignments/index.ts';
import layout from '../shared/layout.module.css';

/** Says what the latest batch or Clear grades did to this assignment's grades, and offers to undo it. */
export function LastChange({ saved }: { readonly saved: SavedAssignment }): ReactNode {
  const change = useGrading((state) => state.lastChange);
  if (change === null || !canUndo(change, saved)) return null;
  return (
    <div className={layout.row}>
      <p role="status">{change.summary}</p>
      <Button onClick={undoLastChange}>Undo</Button>
    </div>
  );
}
