/** Opens each story and lesson in the real viewer, and renders it. This sets a global, so it needs its own thread. */
import type { ReactNode } from 'react';
import { hasClip } from '#content/lessons/clips.ts';
import { SYLLABUS_OUTLINE } from '#content/lessons/outline.ts';
import { slidesOf } from '#content/lessons/slides.ts';
import { SCENARIO_LIBRARY } from '#content/scenarios/index.ts';
import appStyles from '#ui/app/App.module.css';
import type { FirstSlide } from '#ui/app/first-screen/first-slide.ts';
import { LessonLayout } from '#ui/app/lesson/LessonLayout.tsx';
import { ReaderLayout } from '#ui/app/lesson/ReaderLayout.tsx';
import { MIN_SCALE, STANDARD_SIZES, stacksViews } from '#ui/geometry/picture-size.ts';
import { TermPatterns } from '#ui/kit/glyphs/index.ts';
import { appStore } from '#ui/store/instance.ts';
import { renderLoaded } from './hooks.ts';

const WINDOW_SIZES = { phone: { innerWidth: 390, innerHeight: 664 }, laptop: { innerWidth: 1440, innerHeight: 900 } };
const PICTURE = /<svg [^>]*data-picture="".*?<\/svg>(?=<\/div>)/s;

const pageWith = (layout: ReactNode): ReactNode => (
  <div className={appStyles.workspace} data-page="run">
    <TermPatterns />
    <div className={appStyles.content}>{layout}</div>
  </div>
);

/** Returns the text of each file, by the link's hash and the device, as in `lesson/a-majority.phone`. */
export async function render(): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  const { loadReader, scenarios, lessons } = await appStore.loadDeferredSlices();
  const reader = await loadReader();
  Object.assign(globalThis, { window: new EventTarget() });
  async function add(name: string, opening: Promise<string>, layout: ReactNode): Promise<void> {
    const problem = (await opening) || appStore.store.getState().notices[0]?.text;
    if (problem) throw new Error(`${name}: ${problem}`);
    const { lesson } = appStore.store.getState().lesson!;
    const [slide] = slidesOf(lesson);
    // A figure and a board are laid out for the exact size of their box, and a comparison is drawn from the open run.
    if (slide!.figure || !hasClip(lesson, slide!)) return;
    for (const device of ['phone', 'laptop'] as const)
      files.set(`${name}.${device}`, JSON.stringify(await renderSlide(pageWith(layout), device)));
  }
  for (const { name } of SCENARIO_LIBRARY)
    await add(name, reader.open((await scenarios.loadRun(name))!, name, 'initialLoad'), <ReaderLayout />);
  for (const { id } of SYLLABUS_OUTLINE.lessons)
    await add(`lesson/${id}`, lessons.openAt(id, '', 'initialLoad'), <LessonLayout />);
  return files;
}

async function renderSlide(page: ReactNode, device: keyof typeof WINDOW_SIZES): Promise<FirstSlide> {
  Object.assign(window, WINDOW_SIZES[device]).dispatchEvent(new Event('resize'));
  const sizes = STANDARD_SIZES.filter(({ width }) => stacksViews(width) === (device === 'phone'));
  const boxes = sizes.map(({ width, height }) => ({ width: width * MIN_SCALE, height: height * MIN_SCALE }));
  // The Content Security Policy blocks `style` attributes in HTML, so the page applies them with a script.
  const pages = (await renderLoaded(page, boxes)).map((html) => html.replaceAll(' style="', ' data-style="'));
  if (!PICTURE.test(pages[0]!)) throw new Error('The viewer rendered a first slide without a picture.');
  return {
    frame: pages[0]!.replace(PICTURE, '<slot></slot>'),
    pictures: sizes.map((size, i) => ({ ...size, html: PICTURE.exec(pages[i]!)![0] })),
  };
}
