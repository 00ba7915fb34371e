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

/** The run as files: pictures of what is on the screen, the run itself, and all that happened in it. */
export function ExportSection() {
  const [offered] = useState(availableSubjects);
  const [motif, setMotif] = useState<ExportSubject>(offered.at(-1) ?? 'all');
  const { said, busy, act } = useSaving();
  const hasHistory = useStore((state) => state.clients.length > 0);
  return (
    <div className={styles.part}>
      <h3>{shareText.export}</h3>
      {offered.length > 1 && (
        <ToggleGroup
          label={shareText.picture}
          className={styles.motifs}
          choices={offered.map((value) => ({ value, label: shareText.exportSubjects[value] }))}
          value={motif}
          onChange={setMotif}
        />
      )}
      <div className={styles.files} aria-busy={busy}>
        {offered.length > 0 && (
          <>
            <Button onClick={act(() => saveImage(motif, 'png'))}>{shareText.png}</Button>
            <Button onClick={act(() => saveImage(motif, 'svg'))}>{shareText.svg}</Button>
          </>
        )}
        <Button onClick={act(saveScenario)}>{shareText.scenario}</Button>
        <Button onClick={act(saveTable)}>{shareText.table}</Button>
        <Button onClick={act(saveTrace)}>{shareText.trace}</Button>
        {hasHistory && <Button onClick={act(saveHistory)}>{shareText.history}</Button>}
        <Button onClick={act(handout)}>{shareText.handout}</Button>
      </div>
      <p role="status" className={styles.note}>
        {said}
      </p>
      <div className={styles.line}>
        <SaveAsScenario />
      </div>
    </div>
  );
}

/** The way out where a link would not reach anybody: the run as a file. */
export function DownloadFallback() {
  const { said, act } = useSaving();
  return (
    <div className={styles.line}>
      <Button onClick={act(saveScenario)}>{shareText.scenario}</Button>
      <p role="status" className={styles.note}>
        {said}
      </p>
    </div>
  );
}

/** Saves one file after the other, and tells what came of the last. */
function useSaving() {
  const [said, setSaid] = useState('');
  const [busy, setBusy] = useState(false);
  const act = (save: () => Promise<string>) => () => {
    if (busy) return;
    setBusy(true);
    setSaid('');
    save()
      .then(
        (name) => setSaid(name && shareText.saved(name)),
        (error: Error) => setSaid(error.message),
      )
      .finally(() => setBusy(false));
  };
  return { said, busy, act };
}

// Each of these answers with the name of its file, or throws a sentence that says why there is none.

function saveImage(motif: ExportSubject, kind: 'png' | 'svg'): Promise<string> {
  const draw = async () => {
    const { headline, clock, scenario } = useStore.getState();
    const link = await actions.fetchLink('moment');
    const { term, text, support } = headline;
    const address = link && !link.local ? link.link : '';
    const time = shareText.pictureTime(scenario?.title ?? '', formatClock(clock));
    const picture = drawPicture(motif, { caption: { term, text, support, link: address, time } });
    return picture && [await (kind === 'svg' ? svgFile(picture) : pngFile(picture))];
  };
  return save(kind, draw, motif);
}

const saveScenario = (): Promise<string> =>
  save('json', async () => [await actions.fetchScenarioText(runTitle(useStore.getState()))]);

const saveTable = (): Promise<string> =>
  save('csv', async () => {
    const table = await actions.fetchEventTable();
    return table === null ? null : [table];
  });

/** Piece by piece: a long run has more lines than one answer should hold. */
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

/** Up to the present, so that `raftarium history` gives the verdict that the page shows. */
const saveHistory = (): Promise<string> =>
  save('jsonl', async () => {
    const text = await actions.fetchHistoryFile();
    return text ? [text] : null;
  });

const TYPES = {
  png: 'image/png',
  svg: 'image/svg+xml',
  json: 'application/json',
  csv: 'text/csv',
  jsonl: 'application/jsonl',
  ndjson: 'application/x-ndjson',
} as const;

async function save(
  ending: keyof typeof TYPES,
  make: () => Promise<BlobPart[] | null>,
  motif?: ExportSubject,
): Promise<string> {
  const name = exportFileName(useStore.getState(), ending, motif);
  const content = await make().catch((error: unknown) => {
    throw new Error(shareText.notSaved(name, error instanceof Error ? error.message : ''));
  });
  if (!content) throw new Error(shareText.notSaved(name, shareText.nothing));
  saveFile(new Blob(content, { type: TYPES[ending] }), name);
  return name;
}

/** Rarely wanted, so it is loaded then; it says nothing of its own, the browser's dialog does. */
async function handout(): Promise<string> {
  const { printHandout } = await import('../print/print-job.tsx');
  await printHandout();
  return '';
}
