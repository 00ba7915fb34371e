import { useState } from 'react';
import { startTour } from '../../components/tour/first-visit.ts';
import { Button, Dialog } from '../../kit/controls/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { DialogField } from './DialogField.tsx';
import { dialogText } from './text.ts';
import styles from './dialogs.module.css';

export interface ShortcutRow {
  readonly group: string;
  /** The key combinations as displayed, such as `Shift + K`. */
  readonly keys: readonly string[];
  readonly description: string;
  /** The condition under which the shortcut works, or '' if it always works. */
  readonly condition: string;
}

/** A searchable list of all keyboard shortcuts, by group. */
export function ShortcutsDialog({
  rows,
  onClose,
}: {
  readonly rows: readonly ShortcutRow[];
  readonly onClose: () => void;
}) {
  const [search, setSearch] = useState('');
  const singleKeys = useStore((state) => state.characterShortcutsEnabled);
  const presenting = useStore((state) => state.presenting);
  const query = search.trim().toLowerCase();
  const matchingRows = rows.filter((row) =>
    `${row.keys.join(' ')} ${row.description} ${row.condition}`.toLowerCase().includes(query),
  );
  const groups = [...new Set(matchingRows.map((row) => row.group))];
  return (
    <Dialog title={dialogText.shortcuts.title} closeLabel={dialogText.close} onClose={onClose}>
      {!singleKeys && (
        <p className={styles.off}>
          {dialogText.shortcuts.singleKeysOff}{' '}
          <Button onClick={() => actions.setCharacterShortcutsEnabled(true)}>
            {dialogText.shortcuts.turnOnSingleKeys}
          </Button>
        </p>
      )}
      <DialogField
        label={dialogText.shortcuts.search}
        role="searchbox"
        hasInitialFocus
        value={search}
        onChange={setSearch}
      />
      {/* Don't offer the tour during a presentation, because it would replace the presented run. */}
      {!presenting && (
        <p className={styles.tour}>
          {dialogText.shortcuts.tour} <Button onClick={startTour}>{dialogText.shortcuts.startTour}</Button>
        </p>
      )}
      {groups.map((group) => (
        <section key={group} className={styles.keys}>
          <h3>{group}</h3>
          <dl>
            {matchingRows
              .filter((row) => row.group === group)
              .map((row) => (
                <div key={row.description}>
                  <dt>
                    {row.keys.map((key) => (
                      <kbd key={key}>{key}</kbd>
                    ))}
                  </dt>
                  <dd>
                    {row.description}
                    {row.condition && <span className={styles.when}>{dialogText.shortcuts.when(row.condition)}</span>}
                  </dd>
                </div>
              ))}
          </dl>
        </section>
      ))}
      {matchingRows.length === 0 && <p role="status">{dialogText.shortcuts.none(search.trim())}</p>}
    </Dialog>
  );
}
