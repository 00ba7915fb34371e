/** Decides which of the page's modules are downloaded together. */
import type { Rolldown } from 'vite';

/**
 * Without groups, every set of modules that two lazy views share becomes its own file, and one screen needs about a
 * hundred of them. A group takes the modules that its pattern matches, and their dependencies, unless an earlier group
 * has taken them. A screen that needs one module of a group downloads all of it, so widely used code comes first.
 */
export const PAGE_CHUNKS: Rolldown.CodeSplittingGroup[] = [
  { name: 'first', tags: ['$initial'] },
  // `early.ts` imports these three, and the browser runs each of them in its own task.
  { name: 'react-dom', test: /\/node_modules\/react-dom\/client\.js$/ },
  { name: 'store', test: matching('ui/store/instance') },
  { name: 'app', test: matching('ui/app/main') },
  // Slides share these with the logs and the timeline, which a student's poll page doesn't need.
  {
    name: 'drawing',
    test: matching(
      'ui/geometry/logs/(cells|table)',
      'ui/kit/glyphs/EntryGlyph',
      'ui/geometry/timeline/(partition-bands|role-bars)',
      'ui/components/(incoming-snapshot|quorum/configuration-names|timeline/text)',
    ),
  },

  // The views that a large window shows at startup.
  { name: 'narration', test: matching('ui/store/commentary/announcement-text') },
  { name: 'overview', test: matching('ui/views/transport/RunOverview') },
  { name: 'logs', test: matching('ui/views/logs/Logs') },
  { name: 'timeline', test: matching('ui/views/timeline/Timeline') },

  {
    name: 'common',
    test: matching(
      'ui/kit/(controls/(Dialog|NumberField|NumberForm|Slider|Tabs|ToggleGroup)|focus/initial-focus)',
      'ui/components/page/(PageLoadStatus|catalog-content|use-async-result)',
      'ui/components/question/(TickOrCross|answers|text)',
      'ui/components/text/as-sentence',
      'ui/geometry/picture/text',
      'formats/(link/payload/(base64url|deflate)|prose|scenario/file/limits)',
      'narration/(linearizability/operation-text|rules/disabled-rules)',
    ),
  },
  { name: 'rules', test: matching('raft/catalog/index') },
  { name: 'deferred-slices', test: matching('ui/store/deferred-slices') },
  { name: 'links', test: matching('ui/store/links/link-target', 'formats/link/writer') },
  { name: 'picture', test: matching('ui/components/picture/Picture') },
  // Dialogs and handouts use these parts of the side panel.
  { name: 'panel-parts', test: matching('ui/views/side-panel/clients/OperationForm', 'ui/components/text/Prose') },
  // Lessons show these parts of the side panel too.
  {
    name: 'details',
    test: matching(
      'ui/views/side-panel/(details/DetailsTab|network/NetworkSettings)',
      'ui/components/(question/OptionCards|selection-actions/SelectionActions)',
    ),
  },
  { name: 'sharing', test: matching('ui/components/(image-export/(composition|files)|sharing/qr-code)') },
];

/**
 * Returns the comment that makes Chromium compile all of a chunk's functions in the background while it downloads. By
 * default, it compiles each one on the main thread when it is first called. Only startup code calls enough of them.
 */
export const compileHintFor = ({ name }: Rolldown.RenderedChunk): string =>
  ['store', 'react-dom', 'app'].includes(name) ? '//# allFunctionsCalledOnLoad' : '';

/** Matches the source files with these paths, which are patterns without `src` and without an extension. */
function matching(...paths: readonly string[]): RegExp {
  return new RegExp(`/src/(${paths.join('|')})\\.tsx?$`);
}
