import { Button, IconButton, icons } from '../../kit/controls/index.ts';
import { SubscriptText } from '../../components/text/SubscriptText.tsx';
import { actions, useStore } from '../../store/index.ts';
import { exitFullScreen, useWakeLock } from '../../views/projector/screen.ts';
import { usePageShortcuts } from '../keyboard/use-keyboard.ts';
import styles from './DetourBar.module.css';

const labels = {
  region: 'Paused presentation',
  returnToSlide: 'Back to the slide',
  returnToRun: 'Back to the presentation',
  place: (title: string, step: number, total: number) => `${title} · Step ${step} of ${total}`,
  discard: 'End the presentation',
} as const;

/**
 * The keys that return to the slide. They include F and F5, which normally start a presentation. Many clickers send F5.
 */
const RETURN_SHORTCUTS = [{ chords: ['Shift+P', 'F', 'F5', 'Shift+F5'], run: actions.endDetour }];
/** In the Playground (the page 'run'), Page Down and Page Up return too. Other pages need those keys for scrolling. */
const PLAYGROUND_RETURN_SHORTCUTS = [...RETURN_SHORTCUTS, { chords: ['PageDown', 'PageUp'], run: actions.endDetour }];

/** Shown during a detour, when the presenter has left a slide for another page. Its button returns to the slide. */
export function DetourBar() {
  const lesson = useStore(({ placeToReturnTo }) => placeToReturnTo?.lesson);
  const isInPlayground = useStore(({ page }) => page === 'run');
  usePageShortcuts(isInPlayground ? PLAYGROUND_RETURN_SHORTCUTS : RETURN_SHORTCUTS, /* capture */ true);
  useWakeLock();
  return (
    <section className={styles.bar} aria-label={labels.region}>
      <Button variant="primary" aria-keyshortcuts="Shift+P" onClick={actions.endDetour}>
        <icons.ChevronLeft />
        {lesson ? labels.returnToSlide : labels.returnToRun}
      </Button>
      <kbd aria-hidden="true">Shift + P</kbd>
      <p>
        {lesson && (
          <SubscriptText
            text={labels.place(lesson.lesson.title, lesson.position.step + 1, lesson.lesson.steps.length)}
          />
        )}
      </p>
      <IconButton label={labels.discard} variant="quiet" onClick={endPresentation}>
        <icons.Cross />
      </IconButton>
    </section>
  );
}

function endPresentation(): void {
  actions.discardDetour();
  exitFullScreen();
}
