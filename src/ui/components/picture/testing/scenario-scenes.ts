/** Builds scenes of library scenarios with the real worker methods, and reads what their pictures tell a screen reader. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { findLibraryScenario } from '../../../../content/scenarios/index.ts';
import { runScenarioWithHistory } from '../../../../formats/scenario/index.ts';
import { parseValidScenario } from '../../../../formats/scenario/testing/scenarios.ts';
import { createSceneMethods } from '../../../../workers/simulation/methods/scenes.ts';
import type { Scene, SceneQuery } from '../../../../workers/simulation/scene/types.ts';
import { Picture } from '../Picture.tsx';

const methods = createSceneMethods({ session: null, startDeadline: () => () => false, historyOptions: {} });

/** `marker` and `since` are labels of the scenario's steps. */
export async function sceneOfScenario(
  name: string,
  marker: string,
  { since, ...query }: Pick<SceneQuery, 'focus' | 'comparison'> & { readonly since?: string },
): Promise<Scene> {
  const { run, markers } = runScenarioWithHistory(parseValidScenario(findLibraryScenario(name)!.text)).result;
  const start = since === undefined ? { events: 0, now: 0 } : markers[since]!;
  return methods.getScene({ query: { ...query, since: start, source: { run, moment: markers[marker]! } } });
}

export function describePicture(scene: Scene, hidesVerdicts = false): string {
  const markup = renderToStaticMarkup(createElement(Picture, { scene, width: 1280, height: 460, hidesVerdicts }));
  return [...markup.matchAll(/aria-label="([^"]*)"/g)].map(([, label]) => label).join(' ');
}
