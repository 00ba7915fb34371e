import { useEffect } from 'react';
import type { SyllabusTopic } from '../../../content/lessons/types.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { type CatalogContent, fetchCatalogContent } from '../../components/page/catalog-content.ts';
import { Page } from '../../components/page/Page.tsx';
import { PageLoadStatus } from '../../components/page/PageLoadStatus.tsx';
import { useAsyncResult } from '../../components/page/use-async-result.ts';
import { LearnLayout } from './LearnLayout.tsx';
import { suggestNextLesson } from './lesson-progress.ts';
import { SavedScenarioList } from './SavedScenarioList.tsx';
import { learnText } from './text.ts';
import { TopicContent } from './TopicContent.tsx';
import styles from './Learn.module.css';

/** The catalog of lessons and scenarios by topic. It also shows the page of the user's saved scenarios. */
export function Learn() {
  const [content, retry] = useAsyncResult(fetchCatalogContent);
  const showsSaved = useStore((state) => state.page === 'savedScenarios');
  const topic = useStore((state) => (content && !showsSaved ? topicToShow(content, state) : null));
  const isTopicInUrl = useStore((state) => state.pageSection === topic?.id);
  useEffect(() => {
    if (topic && !isTopicInUrl) actions.setDefaultSection(topic.id);
  }, [topic, isTopicInUrl]);
  return (
    <Page className={styles.page} title={showsSaved ? learnText.saved.title : learnText.documentTitle(topic?.title)}>
      {content ? (
        <LearnLayout syllabus={content.syllabus} topic={topic}>
          {topic ? <TopicContent key={topic.id} topic={topic} {...content} /> : <SavedScenarioList />}
        </LearnLayout>
      ) : (
        <PageLoadStatus
          text={content === null ? learnText.failed : learnText.loading}
          failed={content === null}
          onRetry={retry}
        />
      )}
    </Page>
  );
}

/** Returns the topic in the URL, or otherwise that of the open lesson, the open scenario or the next lesson to take. */
function topicToShow({ syllabus, library }: CatalogContent, state: State): SyllabusTopic {
  const { pageSection, lesson, scenario, progress } = state;
  const { topics, lessons } = syllabus;
  const candidateIds = [
    pageSection,
    lessons.find(({ id }) => id === lesson?.lesson.id)?.topic,
    library.cards.find(({ name }) => name === scenario?.name)?.topicId,
    suggestNextLesson(lessons, progress)?.topic,
  ];
  return candidateIds.flatMap((id) => topics.filter((topic) => topic.id === id))[0] ?? topics[0]!;
}
