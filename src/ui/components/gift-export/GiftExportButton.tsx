import { type ReactNode, useState } from 'react';
import { createPortal } from 'react-dom';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import styles from './GiftExport.module.css';

const GiftExportDialog = lazyComponent(async () => (await import('./GiftExportDialog.tsx')).GiftExportDialog);

/** Looks like a link, and opens the dialog that exports the quiz for Moodle. */
export function GiftExportButton({ children }: { readonly children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className={styles.link} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {children}
      </button>
      {/* The button may be in a paragraph, which can't contain a dialog. */}
      {isOpen && createPortal(<GiftExportDialog onClose={() => setOpen(false)} />, document.body)}
    </>
  );
}
