import { memo, useState, type KeyboardEvent, type MouseEvent } from 'react';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { icons } from '../../kit/controls/index.ts';
import { LazyMenu, LazyPopup } from '../../kit/controls/lazy-popups.ts';
import { BRANCH_HEIGHT, branchesHeight, type RowLayout } from '../../geometry/row-layout.ts';
import type { TimelineScale } from '../../geometry/timeline/viewport.ts';
import { branchSummary, branchName, branchRemovalBlocker } from '../../../narration/navigation/branches.ts';
import { actions, type BranchInfo, useStore } from '../../store/index.ts';
import { type RovingGrid, useRovingGrid } from '../../hooks/use-roving-grid.ts';
import { useBranchRemoval } from '../../hooks/use-branch-removal.ts';
import { NoteForm } from '../dialogs/DialogField.tsx';
import { BranchLanes } from './BranchLanes.tsx';
import styles from './Branches.module.css';

export const branchStripText = {
  strip: 'Branches of this run',
  show: (id: number, name: string, summary: string, shown: boolean) =>
    `Branch ${id}, ${name}, ${summary}${shown ? ', current branch' : ''}.`,
  shown: 'current branch',
  compare: 'Compare',
  compareWith: (id: number) => `Compare with branch ${id}`,
  more: (id: number) => `More actions for branch ${id}`,
  rename: 'Rename…',
  remove: 'Delete',
  name: 'Name',
} as const;

/** Each row has three buttons: show the branch, compare, and more actions. */
const COLUMNS = 3;

/** Shows the run's branches as thin parallel lines above the timeline. */
export const BranchStrip = memo(function BranchStrip({ layout, time }: { layout: RowLayout; time: TimelineScale }) {
  const branches = useStore((state) => state.branches);
  const currentBranchId = useStore((state) => state.branch);
  const comparedBranch = useStore((state) => state.comparedBranch);
  const { gridProps, cellProps } = useRovingGrid(branches.length, () => COLUMNS);
  const remove = useBranchRemoval(gridProps.ref);
  const height = branchesHeight(branches.length, layout.screen);
  return (
    <section className={styles.strip} style={{ height }} aria-label={branchStripText.strip}>
      <div className={styles.scroll} style={{ height: branches.length * BRANCH_HEIGHT }}>
        <BranchLanes branches={branches} shown={currentBranchId} time={time} gutter={layout.gutterWidth} />
        <div {...gridProps} role="grid" aria-label={branchStripText.strip}>
          {branches.map((branch, i) => (
            <BranchRow
              key={branch.id}
              branch={branch}
              shown={branch.id === currentBranchId}
              compared={branch.id === comparedBranch}
              removalBlocker={branchRemovalBlocker(branch, branches.length)}
              onRemove={() => remove(branch.id)}
              cell={(column) => cellProps(i, column)}
            />
          ))}
        </div>
      </div>
    </section>
  );
});

interface Props {
  readonly branch: BranchInfo;
  readonly shown: boolean;
  readonly compared: boolean;
  /** The reason that the branch cannot be deleted, or '' if it can. */
  readonly removalBlocker: string;
  readonly onRemove: () => void;
  readonly cell: (column: number) => ReturnType<RovingGrid['cellProps']>;
}

/** A branch's number, name and buttons, drawn over its line. */
function BranchRow({ branch, shown, compared, removalBlocker, onRemove, cell }: Props) {
  const [menuPosition, setMenuPosition] = useState<MenuProps['at'] | null>(null);
  const { id } = branch;
  const [name, summary] = [branchName(branch), branchSummary(branch)];
  // Branch id 0 ends the comparison.
  const compare = () => actions.compareWith(compared ? 0 : id);
  const choose = ({ shiftKey }: MouseEvent | KeyboardEvent) => {
    if (shiftKey && !shown) compare();
    else actions.showBranch(id);
  };
  return (
    <div role="row" className={styles.row} data-shown={shown || undefined}>
      <span role="gridcell">
        <button
          type="button"
          className={styles.name}
          aria-label={branchStripText.show(id, name, summary, shown)}
          onClick={choose}
          {...cell(0)}
        >
          <i className={styles.number}>{id}</i>
          <b>
            <SubscriptText text={name} />
          </b>
          <span>{shown ? branchStripText.shown : summary}</span>
        </button>
      </span>
      <span role="gridcell" className={styles.actions}>
        <button
          type="button"
          className={styles.action}
          aria-label={branchStripText.compareWith(id)}
          aria-pressed={compared}
          aria-disabled={shown || undefined}
          data-hidden={shown || undefined}
          onClick={() => !shown && compare()}
          {...cell(1)}
        >
          {branchStripText.compare}
        </button>
      </span>
      <span role="gridcell">
        <button
          type="button"
          className={styles.action}
          aria-label={branchStripText.more(id)}
          aria-haspopup="menu"
          onClick={({ currentTarget }) => {
            const { left, bottom } = currentTarget.getBoundingClientRect();
            setMenuPosition({ x: left, y: bottom });
          }}
          {...cell(2)}
        >
          <icons.Down />
        </button>
      </span>
      {menuPosition && (
        <BranchMenu
          {...{ branch, name, removalBlocker, onRemove }}
          at={menuPosition}
          onClose={() => setMenuPosition(null)}
        />
      )}
    </div>
  );
}

interface MenuProps extends Pick<Props, 'branch' | 'removalBlocker' | 'onRemove'> {
  readonly name: string;
  readonly at: { readonly x: number; readonly y: number };
  readonly onClose: () => void;
}

/** The menu for renaming or deleting a branch. */
function BranchMenu({ branch: { id }, name, at, removalBlocker, onRemove, onClose }: MenuProps) {
  const [isRenaming, setRenaming] = useState(false);
  if (isRenaming)
    return (
      <LazyPopup label={name} at={at} onClose={onClose}>
        <NoteForm
          inPopup
          label={branchStripText.name}
          initial={name}
          onCancel={onClose}
          onDone={(text) => {
            onClose();
            actions.renameBranch(id, text);
          }}
        />
      </LazyPopup>
    );
  return (
    <LazyMenu
      label={name}
      items={[
        { id: 'rename', label: branchStripText.rename },
        { id: 'remove', label: branchStripText.remove, unavailable: removalBlocker },
      ]}
      at={at}
      onChoose={(itemId) => {
        if (itemId === 'rename') return setRenaming(true);
        onClose();
        onRemove();
      }}
      onClose={onClose}
    />
  );
}
