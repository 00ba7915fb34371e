import { useState } from 'react';
import { Button, ToggleGroup } from '../../kit/controls/index.ts';
import { formatClock } from '../../../narration/core/numbers.ts';
import { actions, useStore } from '../../store/index.ts';
import { SlidesButton } from '../../components/file-export/SlidesButton.tsx';
import type { SlidesSource } from '../../components/file-export/slides-pdf.tsx';
import { fileExportText } from '../../components/file-export/text.ts';
import { drawExportImage } from '../../components/image-export/composition.ts';
import { exportFileName, createPngFile, saveFile, createSvgFile } from '../../components/image-export/files.ts';
import { type ExportScope, availableExportScopes } from '../../components/image-export/regions.ts';
import { SaveAsScenario } from '../../components/sharing/SaveAsScenario.tsx';
import { runTitle } from '../../components/sharing/run-title.ts';
import { shareText } from './text.ts';
import styles from './share.module.css';

/** Buttons that save the run as an image, an animation, a diagram, slides, a handout or a data file. */
export function ExportSection() {
  const [exportScopes] = useState(availableExportScopes);
  const [scope, setScope] = useState<ExportScope>(exportScopes.at(-1) ?? 'all');
  const { status, busy, startSave } = useSaving();
  const hasClientOperations = useStore((state) => state.clientOperations.length > 0);
  return (
    <div className={styles.part}>
      <h3>{shareText.export}</h3>
      {exportScopes.length > 1 && (
        <ToggleGroup
          label={shareText.viewToExport}
          className={styles.subjects}
          choices={exportScopes.map((value) => ({ value, label: shareText.exportScopes[value] }))}
          value={scope}
          onChange={setScope}
        />
      )}
      <div className={styles.files} aria-busy={busy}>
        {exportScopes.length > 0 && (
          <>
            <Button onClick={startSave(() => saveImage(scope, 'png'))}>{shareText.png}</Button>
            <Button onClick={startSave(() => saveImage(scope, 'svg'))}>{shareText.svg}</Button>
          </>
        )}
        <Button onClick={() => actions.openDialog('gifExport')}>{shareText.animation}</Button>
        <Button onClick={() => actions.openDialog('mermaidExport')}>{shareText.sequenceDiagram}</Button>
        <SlidesButton getSource={getSlidesSource} />
        <Button onClick={startSave(loadAndPrintHandout)}>{shareText.handout}</Button>
        <Button onClick={startSave(saveScenario)}>{shareText.scenario}</Button>
        <Button onClick={startSave(saveEventTable)}>{shareText.table}</Button>
        <Button onClick={startSave(saveTrace)}>{shareText.trace}</Button>
        {hasClientOperations && <Button onClick={startSave(saveHistory)}>{shareText.history}</Button>}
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

/** Returns the open lesson, or otherwise the run as a scenario with its notes, questions and bookmarks. */
async function getSlidesSource(): Promise<SlidesSource> {
  const state = useStore.getState();
  return state.lesson ? { lesson: state.lesson.lesson } : { text: await actions.fetchScenarioText(runTitle(state)) };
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
        (name) => setStatus(name && fileExportText.saved(name)),
        (error: Error) => setStatus(error.message),
      )
      .finally(() => setBusy(false));
  };
  return { status, busy, startSave };
}

// Each save function below resolves with the file's name, or throws an error with a message for the user.

function saveImage(scope: ExportScope, kind: 'png' | 'svg'): Promise<string> {
  const draw = async () => {
    const { headline, currentTime, scenario } = useStore.getState();
    const link = await actions.fetchLink('moment');
    const { term, text, detail: subtitle } = headline;
    // A local link points to this machine or to a file, so other people can't open it.
    const url = link && !link.isLocal ? link.url : '';
    const time = shareText.imageFooterTime(scenario?.title ?? '', formatClock(currentTime));
    const picture = drawExportImage(scope, {
      caption: { term, text, supportingSentence: subtitle, link: url, time },
    });
    return picture && [await (kind === 'svg' ? createSvgFile(picture) : createPngFile(picture))];
  };
  return save(kind, draw, scope);
}

const saveScenario = (): Promise<string> =>
  save('json', async () => [await actions.fetchScenarioText(runTitle(useStore.getState()))]);

const saveEventTable = (): Promise<string> =>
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

/** Saves the client operations so far, so that `raftarium history` agrees with the page's linearizability check. */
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
  scope?: ExportScope,
): Promise<string> {
  const name = exportFileName(useStore.getState(), extension, scope);
  const content = await createContent().catch((error: unknown) => {
    throw new Error(shareText.notSaved(name, error instanceof Error ? error.message : ''));
  });
  if (!content) throw new Error(shareText.notSaved(name, shareText.runUnavailable));
  saveFile(new Blob(content, { type: MIME_TYPES[extension] }), name);
  return name;
}

/** Loads the printing code on demand. Returns no file name, because the browser's print dialog gives the feedback. */
async function loadAndPrintHandout(): Promise<string> {
  const { printHandout } = await import('../print/print-job.tsx');
  await printHandout();
  return '';
}
