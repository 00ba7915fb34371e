/** Every word of the notes and questions of a run. */
export const notesText = {
  title: 'Ask a class',
  at: (clock: string) => `at ${clock} s`,
  noteHere: 'Note here',
  questionHere: 'Question here',
  none: 'Stop the run at a moment, then ask a question about it, or write a note. Present it to your class, or send students a link that does not hold the answer.',
  note: 'Note',
  question: 'Question',

  say: 'What there is to see',
  ask: 'Your question',
  sayFirst: 'To say before it (may stay empty)',
  answer: (i: number) => `Answer ${i + 1}`,
  right: 'Right',
  isRight: (i: number) => `Right: answer ${i + 1}`,
  because: 'Because',
  moreAnswers: 'Another answer',
  removeNote: 'Remove the note',
  removeQuestion: 'Remove the question',

  link: 'Link for students',
  copyLink: 'Copy link',
  copied: 'Copied',
  linkNote: 'It holds neither which answer is right nor what happens later. What students answer stays with them.',
  local: 'Nobody else can open an address of this machine. Set one that they can reach in Share.',
  tryIt: 'Try it as a student',

  whole: 'This run',
  name: 'Title',
  present: 'Present',
} as const;
