import { takesFocus } from '../../components/keyboard/takesFocus.ts';
import { openDial } from '../../components/askedDial.ts';
import { selectHasPanel } from '../../components/clientSettings.ts';
import { Button, Dialog } from '../../design/controls/index.ts';
import { useStore } from '../../store/index.ts';
import { OperationForm } from '../panel/clients/OperationForm.tsx';
import { words } from './words.ts';
import styles from './dialogs.module.css';

/** A client's write or read: at first by the selected client, and to the selected server. */
export function Operation({ onClose }: { readonly onClose: () => void }) {
  const kind = useStore(({ dialog }) => (dialog === 'read' ? dialog : 'write'));
  const hasDials = useStore(selectHasPanel);
  const toDial = () => {
    onClose();
    openDial(`${kind}Rate`);
  };
  return (
    <Dialog key={kind} title={words[kind].title} closeLabel={words.close} onClose={onClose}>
      <div
        ref={(element) => takesFocus(element?.querySelector('input:not([type=radio])') ?? null)}
        className={styles.roomy}
      >
        <OperationForm only={kind} onSent={onClose} />
        {hasDials && (
          <Button look="quiet" onClick={toDial}>
            {words[kind].many}
          </Button>
        )}
      </div>
    </Dialog>
  );
}
