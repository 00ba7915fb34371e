/**
 * Draws the logs view of every built-in slide, and compares it with an independent replay.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { lessonFromScenario } from '#content/lessons/from-scenario.ts';
import { slidesOf } from '#content/lessons/slides.ts';
import type { Lesson } from '#content/lessons/types.ts';
import { sweptLessons, sweptScenarios } from '#dev/testing/release/swept-content.ts';
import { illegibleTextsIn, type Parts, readServers, wordsOfPart } from '#figures/testing/drawn-still.ts';
import { type ClusterFacts, factsOf } from '#figures/testing/run-facts.ts';
import { contradictionsIn } from '#figures/testing/still-contradictions.ts';
import { falseDrawingsIn, falseStatementsIn } from '#figures/testing/still-falsehoods.ts';
import type { Scene } from '#scene/types.ts';
import { loadLessonRuns } from '#ui/store/lessons/lesson-runs.ts';
import { sceneQueryAtSlideMarker } from '#ui/store/lessons/slides/slide-queries.ts';
import { type PrintedField, SERVER_FIELDS } from '#figures/still/server-fields.ts';
import { printedFields } from '#scene/field-values.ts';
import { fieldTitle, rowValue } from '#scene/still/field-marks.ts';
import { drawScene, STILL_SCALE } from '../../picture/still/scene-drawing.ts';
import { sceneForView } from '../../picture/view-scene.ts';
import { loadRun, loadScene } from './testing/lesson-scenes.ts';

const WIDTHS = [1280, 640, 600];
const HEIGHT = 440;

/** A server's own variables come from the replay, and the other fields from the state table's texts. */
function trueTexts(scene: Scene, { surviving }: ClusterFacts, id: number, field: PrintedField): readonly string[] {
  const { server, look } = surviving.get(id)!;
  if (field === 'votedFor') return [server.persistent.votedFor ? `S${server.persistent.votedFor}` : 'none'];
  if ((field === 'commitIndex' || field === 'lastApplied') && look.status !== 'down')
    return [String(server.volatile[field])];
  return rowValue(scene, scene.servers[id - 1]!, field).texts;
}

function missingFieldsIn(scene: Scene, cluster: ClusterFacts, parts: Parts): readonly string[] {
  return readServers(parts).flatMap(({ id, notes }) =>
    printedFields(scene).flatMap((field) => {
      const cell = wordsOfPart(parts, `field:${field}:${id}`);
      const elsewhere = `${notes} ${wordsOfPart(parts, 'remark')}`;
      const isDrawn =
        field === 'snapshot'
          ? cluster.servers.get(id)!.server.persistent.log.base.index > 0 ===
            (cell !== '' || notes.includes('snapshot of'))
          : trueTexts(scene, cluster, id, field).some(
              (text) =>
                // A label at a pointer has the field's title, and a leader has no pointer for itself.
                (cell.replace(/,? \(?was .*/, '').replace(`${fieldTitle(scene, field)} `, '') || '–') === text ||
                elsewhere.includes(`${SERVER_FIELDS[field].title}: ${text}`),
            );
      return isDrawn ? [] : `S${id}’s ${field} is drawn as “${cell}”`;
    }),
  );
}

async function faultsIn(lesson: Lesson): Promise<readonly string[]> {
  const slides = slidesOf(lesson).filter(({ focus }) => focus.views.includes('logs'));
  if (slides.length === 0) return [];
  const runs = (await loadLessonRuns(lesson, { load: loadRun }))!;
  const faults: string[] = [];
  for (const slide of slides) {
    const { source, showEventsSince } = sceneQueryAtSlideMarker(slide, runs);
    const end = source!.moment.events;
    const section = { run: factsOf(source!.run, end), start: showEventsSince.events, end };
    const scene = sceneForView(await loadScene(sceneQueryAtSlideMarker(slide, runs)), 'logs');
    const other = scene.comparison && sceneForView(scene.comparison.scene, 'logs');
    for (const width of WIDTHS) {
      const { still, drawn, margin } = drawScene(
        { scene, width, height: HEIGHT, hidesAnswerSpoilers: slide.kind === 'question' },
        other,
      );
      expect(readServers(drawn.shapes)).toHaveLength(still.rows.length);
      const found = [
        ...illegibleTextsIn({
          ...drawn,
          width: width / STILL_SCALE - margin.x,
          height: HEIGHT / STILL_SCALE - margin.y,
        }),
        ...falseDrawingsIn(section, drawn.shapes, still),
        ...falseStatementsIn(section, still),
        ...contradictionsIn(section, still),
        ...missingFieldsIn(scene, section.run.after(end - 1), drawn.shapes),
      ];
      faults.push(...found.map((fault) => `${lesson.steps[slide.step]!.id} (${slide.kind}) at ${width}: ${fault}`));
    }
  }
  return faults;
}

describe('each logs view is legible and true, and has the fields in its focus', () => {
  test.each(sweptLessons({ offset: 2 }))('in the lesson $id', async (lesson) =>
    expect(await faultsIn(lesson)).toEqual([]),
  );

  test.each(sweptScenarios({ offset: 2 }))('in the scenario $name', async ({ text }) => {
    const scenario = (await loadRun({ text }))!;
    expect(await faultsIn(lessonFromScenario(scenario, text, scenario.result)!)).toEqual([]);
  });
});
