import { useState } from 'react';
import { Button, ToggleGroup } from '../../design/controls/index.ts';
import { formatClock } from '../../narration/numbers.ts';
import { actions, useStore } from '../../store/index.ts';
import { drawPicture } from '../../components/pictures/compose.ts';
import { fileName, pngFile, saveFile, svgFile } from '../../components/pictures/files.ts';
import { type Motif, motifs } from '../../components/pictures/parts.ts';
import { KeepAsScenario } from '../../components/sharing/KeepAsScenario.tsx';
import { titleOf } from '../../components/sharing/titleOf.ts';
import { words } from './words.ts';
import styles from './share.module.css';

/** The run as files: pictures of what is on the screen, the run itself, and all that happened in it. */
export function ExportPart() {
  const [offered] = useState(motifs);
  const [motif, setMotif] = useState<Motif>(offered.at(-1) ?? 'all');
  const { said, busy, act } = useSaving();
  const hasHistory = useStore((state) => state.clients.length > 0);
  return (
    <div className={styles.part}>
      <h3>{words.export}</h3>
      {offered.length > 1 && (
        <ToggleGroup
          label={words.picture}
          className={styles.motifs}
          choices={offered.map((value) => ({ value, label: words.motifs[value] }))}
          value={motif}
          onChange={setMotif}
        />
      )}
      <div className={styles.files} aria-busy={busy}>
        {offered.length > 0 && (
          <>
            <Button onClick={act(() => savePicture(motif, 'png'))}>{words.png}</Button>
            <Button onClick={act(() => savePicture(motif, 'svg'))}>{words.svg}</Button>
          </>
        )}
        <Button onClick={act(saveScenario)}>{words.scenario}</Button>
        <Button onClick={act(saveTable)}>{words.table}</Button>
        <Button onClick={act(saveTrace)}>{words.trace}</Button>
        {hasHistory && <Button onClick={act(saveHistory)}>{words.history}</Button>}
        <Button onClick={act(handout)}>{words.handout}</Button>
      </div>
      <p role="status" className={styles.note}>
        {said}
      </p>
      <div className={styles.line}>
        <KeepAsScenario />
      </div>
    </div>
  );
}

/** The way out where a link would not reach anybody: the run as a file. */
export function FileInstead() {
  const { said, act } = useSaving();
  return (
    <div className={styles.line}>
      <Button onClick={act(saveScenario)}>{words.scenario}</Button>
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
        (name) => setSaid(name && words.saved(name)),
        (error: Error) => setSaid(error.message),
      )
      .finally(() => setBusy(false));
  };
  return { said, busy, act };
}

// Each of these answers with the name of its file, or throws a sentence that says why there is none.

function savePicture(motif: Motif, kind: 'png' | 'svg'): Promise<string> {
  const draw = async () => {
    const { headline, clock, scenario } = useStore.getState();
    const link = await actions.fetchLink('moment');
    const { term, text, support } = headline;
    const address = link && !link.local ? link.link : '';
    const time = words.pictureTime(scenario?.title ?? '', formatClock(clock));
    const picture = drawPicture(motif, { caption: { term, text, support, link: address, time } });
    return picture && [await (kind === 'svg' ? svgFile(picture) : pngFile(picture))];
  };
  return save(kind, draw, motif);
}

const saveScenario = (): Promise<string> =>
  save('json', async () => [await actions.fetchScenarioText(titleOf(useStore.getState()))]);

const saveTable = (): Promise<string> =>
  save('csv', async () => {
    const table = await actions.fetchTable();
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
  motif?: Motif,
): Promise<string> {
  const name = fileName(useStore.getState(), ending, motif);
  const content = await make().catch((error: unknown) => {
    throw new Error(words.notSaved(name, error instanceof Error ? error.message : ''));
  });
  if (!content) throw new Error(words.notSaved(name, words.nothing));
  saveFile(new Blob(content, { type: TYPES[ending] }), name);
  return name;
}

/** Rarely wanted, so it is loaded then; it says nothing of its own, the browser's dialog does. */
async function handout(): Promise<string> {
  const { printHandout } = await import('../print/handing.tsx');
  await printHandout();
  return '';
}
