/**
 * The dialog that downloads the quiz questions of the chosen topics in GIFT, Moodle's format for importing questions.
 */
import { useState } from 'react';
import { Button, Dialog } from '../../kit/controls/index.ts';
import { PageLoadStatus } from '../page/PageLoadStatus.tsx';
import { useAsyncResult } from '../page/use-async-result.ts';
import { fetchQuizTopics, type QuizSection } from '../question/quiz-topics.ts';
import { downloadGiftCategories } from './download.ts';
import styles from './GiftExport.module.css';
import { giftText } from './text.ts';

export function GiftExportDialog({ onClose }: { readonly onClose: () => void }) {
  const [topics, retry] = useAsyncResult(fetchQuizTopics);
  return (
    <Dialog title={giftText.title} onClose={onClose}>
      <p>{giftText.introduction}</p>
      {topics ? (
        <TopicForm topics={topics} />
      ) : (
        <PageLoadStatus text={giftText} failed={topics === null} onRetry={retry} />
      )}
    </Dialog>
  );
}

function TopicForm({ topics }: { readonly topics: readonly QuizSection[] }) {
  const [chosen, setChosen] = useState(topics);
  const categories = chosen.map(({ title, questions }) => ({
    path: [title],
    questions: questions.map(({ variant }) => variant),
  }));
  const count = categories.flatMap(({ questions }) => questions).length;
  const areAllChosen = chosen.length === topics.length;
  const toggle = (topic: QuizSection) => setChosen(topics.filter((each) => chosen.includes(each) !== (each === topic)));
  return (
    <>
      <fieldset className={styles.topics}>
        <legend className="visually-hidden">{giftText.topics}</legend>
        <label>
          <input type="checkbox" checked={areAllChosen} onChange={() => setChosen(areAllChosen ? [] : topics)} />
          <b>{giftText.allTopics}</b>
        </label>
        {topics.map((topic) => (
          <label key={topic.id}>
            <input type="checkbox" checked={chosen.includes(topic)} onChange={() => toggle(topic)} />
            {topic.title} <small>{giftText.questionCount(topic.questions.length)}</small>
          </label>
        ))}
      </fieldset>
      <div className={styles.footer}>
        <p role="status">{count === 0 ? giftText.chooseTopic : giftText.howToImport}</p>
        <Button
          variant="primary"
          unavailable={count === 0}
          onClick={() => downloadGiftCategories(giftText.fileTitle, categories)}
        >
          {giftText.download(count)}
        </Button>
      </div>
    </>
  );
}
