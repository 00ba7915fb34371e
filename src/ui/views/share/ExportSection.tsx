import { useState } from 'react';
import { Button, ToggleGroup } from '../../kit/controls/index.ts';
import { formatClock } from '../../../narration/core/numbers.ts';
import { actions, useStore } from '../../store/index.ts';
import { drawPicture } from '../../components/image-export/composition.ts';
import { exportFileName, pngFile, saveFile, svgFile } from '../../components/image-export/files.ts';
import { type ExportSubject, availableSubjects } from '../../components/image-export/regions.ts';
import { SaveAsScenario } from '../../components/sharing/SaveAsScenario.tsx';
import { runTitle } from '../../components/sharing/run-title.ts';
import { shareText } from './text.ts';
import styles from './share.module.css';

/** Buttons that save the run as an image, a scenario, an event table, a trace, a client history or a handout. */
export function ExportSection() {
  const [exportSubjects] = useState(availableSubjects);
  const [subject, setSubject] = useState<ExportSubject>(exportSubjects.at(-1) ?? 'all');
  const { status, busy, startSave } = useSaving();
  const hasHistory = useStore((state) => state.clients.length > 0);
  return (
    <div className={styles.part}>
      <h3>{shareText.export}</h3>
      {exportSubjects.length > 1 && (
        <ToggleGroup
          label={shareText.picture}
          className={styles.subjects}
          choices={exportSubjects.map((value) => ({ value, label: shareText.exportSubjects[value] }))}
          value={subject}
          onChange={setSubject}
        />
      )}
      <div className={styles.files} aria-busy={busy}>
        {exportSubjects.length > 0 && (
          <>
            <Button onClick={startSave(() => saveImage(subject, 'png'))}>{shareText.png}</Button>
            <Button onClick={startSave(() => saveImage(subject, 'svg'))}>{shareText.svg}</Button>
          </>
        )}
        <Button onClick={startSave(saveScenario)}>{shareText.scenario}</Button>
        <Button onClick={startSave(saveTable)}>{shareText.table}</Button>
        <Button onClick={startSave(saveTrace)}>{shareText.trace}</Button>
        {hasHistory && <Button onClick={startSave(saveHistory)}>{shareText.history}</Button>}
        <Button onClick={startSave(handout)}>{shareText.handout}</Button>
      </div>
      <p role="status" className={styles.note}>
        {status}
      </p>
      <div className={styles.line}>
        <SaveAsScenario />
      </div>
    </div>
  );
}

/** Offers the run as a file when its link is too long to share. */
export function DownloadFallback() {
  const { status, startSave } = useSaving();
  return (
    <div className={styles.line}>
      <Button onClick={startSave(saveScenario)}>{shareText.scenario}</Button>
      <p role="status" className={styles.note}>
        {status}
      </p>
    </div>
  );
}

/** Runs one save at a time, and reports the result of the latest one. */
function useSaving() {
  const [status, setStatus] = useState('');
  const [busy, setBusy] = useState(false);
  const startSave = (save: () => Promise<string>) => () => {
    if (busy) return;
    setBusy(true);
    setStatus('');
    save()
      .then(
        (name) => setStatus(name && shareText.saved(name)),
        (error: Error) => setStatus(error.message),
      )
      .finally(() => setBusy(false));
  };
  return { status, busy, startSave };
}

// Each save function below resolves with the file's name, or throws an error with a message for the user.

function saveImage(subject: ExportSubject, kind: 'png' | 'svg'): Promise<string> {
  const draw = async () => {
    const { headline, clock, scenario } = useStore.getState();
    const link = await actions.fetchLink('moment');
    const { term, text, support: subtitle } = headline;
    // A local link points to this machine or to a file, so other people can't open it.
    const url = link && !link.local ? link.link : '';
    const time = shareText.pictureTime(scenario?.title ?? '', formatClock(clock));
    const picture = drawPicture(subject, { caption: { term, text, support: subtitle, link: url, time } });
    return picture && [await (kind === 'svg' ? svgFile(picture) : pngFile(picture))];
  };
  return save(kind, draw, subject);
}

const saveScenario = (): Promise<string> =>
  save('json', async () => [await actions.fetchScenarioText(runTitle(useStore.getState()))]);

const saveTable = (): Promise<string> =>
  save('csv', async () => {
    const table = await actions.fetchEventTable();
    return table === null ? null : [table];
  });

/** Fetches the trace in chunks, because a long run's trace is too large for one worker reply. */
const saveTrace = (): Promise<string> =>
  save('ndjson', async () => {
    const pieces: string[] = [];
    for (let from: number | null = 0; from !== null;) {
      const piece = await actions.fetchTrace(from);
      if (!piece) return null;
      pieces.push(piece.lines, piece.lines === '' || piece.lines.endsWith('\n') ? '' : '\n');
      from = piece.next;
    }
    return pieces;
  });

/** Saves the history up to the current time, so that `raftarium history` gives the verdict that the page shows. */
const saveHistory = (): Promise<string> =>
  save('jsonl', async () => {
    const text = await actions.fetchHistoryFile();
    return text ? [text] : null;
  });

const MIME_TYPES = {
  png: 'image/png',
  svg: 'image/svg+xml',
  json: 'application/json',
  csv: 'text/csv',
  jsonl: 'application/jsonl',
  ndjson: 'application/x-ndjson',
} as const;

async function save(
  extension: keyof typeof MIME_TYPES,
  createContent: () => Promise<BlobPart[] | null>,
  subject?: ExportSubject,
): Promise<string> {
  const name = exportFileName(useStore.getState(), extension, subject);
  const content = await createContent().catch((error: unknown) => {
    throw new Error(shareText.notSaved(name, error instanceof Error ? error.message : ''));
  });
  if (!content) throw new Error(shareText.notSaved(name, shareText.nothing));
  saveFile(new Blob(content, { type: MIME_TYPES[extension] }), name);
  return name;
}

/** Loads the printing code on demand. Returns no file name, because the browser's print dialog gives the feedback. */
async function handout(): Promise<string> {
  const { printHandout } = await import('../print/print-job.tsx');
  await printHandout();
  return '';
}
