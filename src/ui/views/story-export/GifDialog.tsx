import { ExportStatus } from '../../components/file-export/ExportStatus.tsx';
import { fileExportText } from '../../components/file-export/text.ts';
import { useExportJob } from '../../components/file-export/use-export-job.ts';
import { Button, Dialog } from '../../kit/controls/index.ts';
import { dialogText } from '../dialogs/text.ts';
import { saveSlidesAnimation } from './animation.ts';
import styles from './story-export.module.css';
import { storyExportText } from './text.ts';

const text = storyExportText.gif;

/** Saves the slides as an animated GIF. */
export function GifDialog({ onClose }: { readonly onClose: () => void }) {
  const { state, isRunning, start, cancel } = useExportJob();
  return (
    <Dialog title={text.title} closeLabel={dialogText.close} onClose={onClose}>
      <p>{text.intro}</p>
      <div className={styles.buttons}>
        <Button variant="primary" onClick={isRunning ? cancel : () => void start(saveSlidesAnimation)}>
          {isRunning ? fileExportText.cancel : text.save}
        </Button>
        <ExportStatus {...state} />
      </div>
    </Dialog>
  );
}
