import { formatCount } from '../../../narration/core/numbers.ts';

export const storyExportText = {
  gif: {
    title: 'Export an animation',
    intro: 'The GIF shows each slide for as long as it takes to read it. It is 960 × 540 pixels and repeats forever.',
    save: 'Download GIF',
  },

  mermaid: {
    title: 'Export a sequence diagram',
    intro: 'Paste the code into a “mermaid” code block on GitHub, on GitLab or in your notes.',
    noSteps: 'Nothing has happened in this run yet, or it is too long to list.',
    code: 'Mermaid code',
    copy: 'Copy code',
    copied: 'Copied',
    save: 'Download file',
    tooLong: (max: number) =>
      `The diagram has more than ${formatCount(max)} characters, which is Mermaid’s limit. Export a figure instead.`,
  },
} as const;
