import { pluralize } from '../../../narration/index.ts';

export const giftText = {
  title: 'Export quiz questions',
  introduction:
    'The file has the questions, their answers and the feedback, in Moodle’s GIFT format. Each topic becomes a category. Questions from lessons are not included, because they need their pictures.',
  topics: 'Topics',
  allTopics: 'All topics',
  questionCount: (count: number) => pluralize(count, 'question', 'questions'),
  download: (count: number) => `Download ${pluralize(count, 'question', 'questions')}`,
  chooseTopic: 'Choose at least one topic.',
  howToImport: 'In Moodle, open the question bank, choose Import, and select “GIFT format”.',
  fileTitle: 'Raftarium quiz',
  loading: 'Loading the questions…',
  failed: 'The questions couldn’t be loaded.',
} as const;
