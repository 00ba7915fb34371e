/**
 * Files that are dropped anywhere on the page, or chosen. Without this the browser would leave the page for a dropped
 * file. Small, since it listens from the beginning; who takes the file comes later.
 */
import { useRef } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { actions } from '../../store/index.ts';

let waiting: File | null = null;
let subscriber: ((file: File) => void) | null = null;

/** Listens until the answer is called. */
export function watchFileDrops(): () => void {
  const over = (event: DragEvent) => {
    if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
  };
  const drop = (event: DragEvent) => {
    const file = event.dataTransfer?.files[0];
    if (!file) return;
    event.preventDefault();
    void openFile(file);
  };
  window.addEventListener('dragover', over);
  window.addEventListener('drop', drop);
  return () => {
    window.removeEventListener('dragover', over);
    window.removeEventListener('drop', drop);
  };
}

/** A history is checked in its dialog. Any other file goes to the editor, which also reports unreadable files. */
async function openFile(file: File): Promise<void> {
  const isHistory = await import('../../store/history-check/index.ts')
    .then(({ openIfHistory }) => openIfHistory(file))
    .catch(() => false);
  if (!isHistory) openFileInEditor(file);
}

/** To the editor, which is opened for it where it is not yet. */
export function openFileInEditor(file: File): void {
  if (subscriber) subscriber(file);
  else {
    waiting = file;
    actions.setPage('editor');
  }
}

/** Takes the file that waits, and each one from now on until the answer is called. */
export function subscribeToImportedFiles(take: (file: File) => void): () => void {
  subscriber = take;
  if (waiting) take(waiting);
  waiting = null;
  return () => {
    subscriber = null;
  };
}

/** Opens the file chooser for one scenario or history file. */
export function FileButton({ label }: { readonly label: string }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onClick={() => input.current?.click()}>{label}</Button>
      <input
        ref={input}
        type="file"
        accept=".json,application/json,.jsonl,.ndjson,.edn,.log,.txt"
        hidden
        aria-label={label}
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          if (file) void openFile(file);
          // The same file again is a file again.
          currentTarget.value = '';
        }}
      />
    </>
  );
}
