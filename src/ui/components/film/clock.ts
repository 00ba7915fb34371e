/** Connects the open slide's clip to the app's controls. */
import { useEffect } from 'react';
import { actions, useStore } from '../../store/shown-store.ts';
import { usePlayhead } from './playhead.ts';

/** For a layout that shows slides. While there is none, Next plays the run itself. */
export function useFilmScreen(): void {
  useEffect(() => {
    void actions.setFilmScreenShown(true);
    return () => void actions.setFilmScreenShown(false);
  }, []);
}

/** Whether a clip or the run is moving. */
export function useIsAnimating(): boolean {
  const isClipPlaying = usePlayhead(
    useStore(({ film }) => film?.playhead),
    ({ isPlaying }) => isPlaying,
  );
  return useStore(({ playing }) => playing) || isClipPlaying;
}

/** Pauses or resumes the clip, or the run if there is no clip. */
export function toggleAnimation(): void {
  const { film } = useStore.getState();
  if (film) film.playhead.setState(({ isPlaying }) => ({ isPlaying: !isPlaying }));
  else actions.togglePlay();
}
