import { Dialog } from '../../kit/controls/index.ts';
import { actions, KEY_EVENT_KINDS, useStore } from '../../store/index.ts';
import { dialogText } from './text.ts';
import styles from './dialogs.module.css';

/** What counts as a key event: where "next key event" stops. */
export function KeyEventsDialog({ onClose }: { readonly onClose: () => void }) {
  const chosen = useStore((state) => state.interests);
  return (
    <Dialog title={dialogText.stops.title} closeLabel={dialogText.close} onClose={onClose}>
      <fieldset className={styles.checks}>
        <legend>{dialogText.stops.note}</legend>
        {KEY_EVENT_KINDS.map((interest) => (
          <label key={interest}>
            <input
              type="checkbox"
              checked={chosen.includes(interest)}
              onChange={({ currentTarget: { checked } }) =>
                actions.setInterests(KEY_EVENT_KINDS.filter((it) => (it === interest ? checked : chosen.includes(it))))
              }
            />
            {dialogText.stops.interests[interest]}
          </label>
        ))}
      </fieldset>
      {chosen.length === 0 && (
        <p role="status" className={styles.problem}>
          {dialogText.stops.none}
        </p>
      )}
    </Dialog>
  );
}
