// Keeps each stage's result in one file, so that `npm start`, `npm run build` and the tests share their work.
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { deserialize, serialize } from 'node:v8';
import { describeInputs } from '../sources.mjs';

/** @typedef {import('./plan.mjs').StageResult} StageResult */

/**
 * @param {string} folder
 * @param {readonly string[]} sources files and folders, relative to the repository
 */
export function openStageCache(folder, sources) {
  const inputs = describeInputs(sources);
  let haveSourcesChanged = false;
  return {
    /**
     * @param {string} name
     * @returns {StageResult | undefined}
     */
    read(name) {
      try {
        const entry = deserialize(readFileSync(`${folder}/${name}`));
        return entry.inputs === inputs ? entry.result : undefined;
      } catch {
        return undefined;
      }
    },
    /** @param {string} name @param {StageResult} result */
    write(name, result) {
      // After an edit, this result and those that are made from it may mix two versions of the sources.
      haveSourcesChanged ||= describeInputs(sources) !== inputs;
      if (haveSourcesChanged) return;
      mkdirSync(folder, { recursive: true });
      // Renaming is atomic, so no reader finds half of a file.
      const tempFile = `${folder}/${name}.${process.pid}`;
      writeFileSync(tempFile, serialize({ inputs, result }));
      renameSync(tempFile, `${folder}/${name}`);
    },
  };
}
