import { useCallback, useEffect, useRef, useState } from 'react';
import { actions } from '../../store/index.ts';
import { SCENARIO_TEMPLATE } from './template.ts';

const SAVE_DEBOUNCE_MS = 300;

export interface EditorDraft {
  /** Null until the stored draft has loaded. */
  readonly text: string | null;
  /** The text before the last call to `replace`, or null if there is nothing to restore. */
  readonly previousText: string | null;
  /** The reason that the draft could not be saved, or '' if it was saved. */
  readonly saveError: string;
  setText(text: string): void;
  /** Replaces the text, and keeps the old text in `previousText` so that it can be restored. */
  replace(text: string): void;
}

/** Manages the editor's draft, which survives a reload if browser storage is available. */
export function useDraft(): EditorDraft {
  const [{ text, previousText }, setTexts] = useState<Pick<EditorDraft, 'text' | 'previousText'>>({
    text: null,
    previousText: null,
  });
  const [saveError, setSaveError] = useState('');
  const unsavedText = useRef<string | null>(null);
  const flush = useCallback(() => {
    if (unsavedText.current === null) return;
    const saveResult = actions.saveDraft(unsavedText.current);
    unsavedText.current = null;
    saveResult.then(setSaveError, () => undefined);
  }, []);
  const setText = (newText: string) => {
    unsavedText.current = newText;
    setTexts(({ previousText }) => ({ text: newText, previousText }));
  };
  const replace = (rawText: string) => {
    // Normalize line endings the way a text area does.
    const newText = rawText.replace(/\r\n?/g, '\n');
    unsavedText.current = newText;
    setTexts(({ text, previousText }) => ({
      text: newText,
      previousText: text === null || text === newText ? previousText : text === SCENARIO_TEMPLATE ? null : text,
    }));
  };

  useEffect(() => {
    // A file that was imported while the draft was loading takes priority. The draft can still be restored.
    const applyStoredDraft = (draft: string) =>
      setTexts(({ text, previousText }) => {
        if (text === null) return { text: draft || SCENARIO_TEMPLATE, previousText };
        const isWorthKeeping = draft !== '' && draft !== SCENARIO_TEMPLATE && draft !== text;
        return { text, previousText: previousText ?? (isWorthKeeping ? draft : null) };
      });
    actions.fetchDraft().then(applyStoredDraft, () => applyStoredDraft(''));
  }, []);
  useEffect(() => {
    const timer = setTimeout(flush, SAVE_DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [text, flush]);
  useEffect(() => {
    window.addEventListener('pagehide', flush);
    return () => {
      window.removeEventListener('pagehide', flush);
      flush();
    };
  }, [flush]);
  return { text, previousText, saveError, setText, replace };
}
