import { useRef, useState } from 'react';
import { useBranchRemoval } from '../../hooks/use-branch-removal.ts';
import { Button, Dialog } from '../../kit/controls/index.ts';
import { branchSummary, branchName, branchRemovalBlocker } from '../../../narration/navigation/branches.ts';
import { actions, useStore } from '../../store/index.ts';
import { NoteForm } from './DialogField.tsx';
import { dialogText } from './text.ts';
import styles from './dialogs.module.css';

const labels = dialogText.branches;

/** All futures of the run: to look at, compare, name and delete, where there is no room for them above the timeline. */
export function BranchesDialog({ onClose }: { readonly onClose: () => void }) {
  const branches = useStore((state) => state.branches);
  const shown = useStore((state) => state.branch);
  const comparing = useStore((state) => state.comparedBranch);
  const [edited, setEdited] = useState(0);
  const list = useRef<HTMLUListElement>(null);
  const remove = useBranchRemoval(list);
  const then = (act: () => void) => () => {
    onClose();
    act();
  };
  return (
    <Dialog title={labels.title} closeLabel={dialogText.close} onClose={onClose}>
      <ul ref={list} className={styles.list}>
        {branches.map((branch) => {
          const { id } = branch;
          const stays = branchRemovalBlocker(branch, branches.length);
          return (
            <li key={id} data-shown={id === shown || undefined}>
              <Button
                className={styles.wideButton}
                aria-current={id === shown || undefined}
                onClick={then(() => actions.showBranch(id))}
              >
                <span className={styles.number} data-shown={id === shown || undefined}>
                  {id}
                </span>
                {branchName(branch)}
                <span className={styles.when}>{branchSummary(branch)}</span>
              </Button>
              {id !== shown && (
                <Button
                  aria-pressed={id === comparing}
                  onClick={then(() => actions.compareWith(id === comparing ? 0 : id))}
                >
                  {labels.compare}
                </Button>
              )}
              <Button aria-expanded={edited === id} onClick={() => setEdited(edited === id ? 0 : id)}>
                {labels.rename}
              </Button>
              <Button
                unavailable={stays !== ''}
                tip={stays}
                aria-description={stays || undefined}
                onClick={() => remove(id)}
              >
                {labels.remove}
              </Button>
              {edited === id && (
                <NoteForm
                  label={labels.name}
                  initial={branchName(branch)}
                  onCancel={() => setEdited(0)}
                  onDone={(text) => {
                    setEdited(0);
                    actions.renameBranch(id, text);
                  }}
                />
              )}
            </li>
          );
        })}
      </ul>
    </Dialog>
  );
}
