/** Every word of the editor. */
import type { TextProblem } from '../../store/index.ts';

export const editorText = {
  title: 'Editor',
  sentence: 'A scenario is text. Do it and record it, or write it; then open it, check it, keep it.',
  text: 'Scenario as text',
  loading: 'Your last text is on its way.',

  build: 'Begin with',
  record: 'Record what I do',
  recordNote: 'Takes every act of the run that is shown, at its exact time.',
  recorded: (steps: number) =>
    `The run is here in ${steps === 1 ? '1 step' : `${steps} steps`}. Add notes and “expect”.`,
  noRun: 'There is no run to record yet.',
  openFile: 'Open a file',
  dropNote: 'Or drop a scenario file or a client history anywhere on the page.',
  empty: 'New, empty',
  emptied: 'Here is an empty scenario.',
  takeBack: 'Take back the text before',
  tookBack: 'The text before is here again.',

  open: 'Open',
  openNote: 'Opens it at its start, and leaves the editor.',
  rehearse: 'Check expectations',
  rehearsing: 'It is played to its end.',
  download: 'Download',
  downloaded: (name: string) => `${name} is in your downloads.`,
  mendFirst: 'Mend the text first.',

  problems: 'Text',
  checking: 'The text is read.',
  sound: 'The text is a scenario.',
  countOf: (problems: number) => (problems === 1 ? '1 problem' : `${problems} problems`),
  whole: 'The whole text',
  place: (line: number, column: number) => `Line ${line}, column ${column}`,

  played: 'Expectations',
  asExpected: 'Everything is as the text expects.',
  failed: (count: number) => (count === 1 ? '1 thing is not as expected.' : `${count} things are not as expected.`),
  notPlayed: 'Not checked since the last change.',

  notTaken: (name: string) => `${name} is not a scenario. Your text stays as it is.`,
  notRead: (name: string) => `${name} cannot be read. Your text stays as it is.`,
  notText: (name: string, { line, column, problem }: TextProblem) =>
    `${name} cannot be read as text. Line ${line}, column ${column}: ${problem} Your text stays as it is.`,
  tooLarge: (name: string) => `${name} has more than 1 MB, which no scenario has. Your text stays as it is.`,
  takeAnyway: 'Mend it here',
  taken: (name: string) => `${name} is here.`,

  saved: 'Saved here',
  nothingSaved: 'Nothing yet. What you save stays on this device.',
  name: 'Name',
  save: 'Save here',
  savedAs: (name: string) => `“${name}” is saved on this device.`,
  edit: (name: string) => `Edit ${name}`,
  rename: (name: string) => `Rename ${name}`,
  renameShort: 'Rename',
  newName: (name: string) => `New name of ${name}`,
  keepName: 'Keep',
  remove: (name: string) => `Delete ${name}`,
  removeShort: 'Delete',
  removed: (name: string) => `“${name}” is deleted.`,
  restore: 'Bring it back',
  failedToLoad: 'This did not load. Look at the connection, then try again.',
} as const;
