import type { ReactNode } from 'react';
import { plural } from '../../../../narration/index.ts';
import { Button } from '../../../kit/controls/index.ts';
import {
  addOlderRows,
  isLatestChange,
  removeEarlierRowsWithSameName,
  type SavedAssignment,
  undoLastChange,
  useGrading,
} from '../../../store/assignments/index.ts';

/** Says how the grades last changed, with Undo. `namesakes` are older rows with the same student name as a new row. */
export function LastChange({ saved: assignment }: { readonly saved: SavedAssignment }): ReactNode {
  const change = useGrading((state) => state.lastChange);
  if (change === null || !isLatestChange(change, assignment)) return null;
  return (
    <div className="control-row">
      <p role="status">{change.summary}</p>
      {change.namesakes.size > 0 && (
        <Button onClick={removeEarlierRowsWithSameName}>
          Remove the earlier {plural(change.namesakes.size, 'row', 'rows')}
        </Button>
      )}
      {change.olderRows.length > 0 && <Button onClick={addOlderRows}>Replace anyway</Button>}
      {change.before && (
        <Button onClick={undoLastChange}>{change.before.assignment ? 'Undo the correction' : 'Undo'}</Button>
      )}
    </div>
  );
}
