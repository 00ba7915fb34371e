import { useEffect } from 'react';
import { actions, useStore } from '../../store/index.ts';
import { fetchCatalogContent } from '../../components/page/catalog-content.ts';
import { Page } from '../../components/page/Page.tsx';
import { PageLoadStatus } from '../../components/page/PageLoadStatus.tsx';
import { useAsyncResult } from '../../components/page/use-async-result.ts';
import { CourseContent } from './CourseContent.tsx';
import { LearnLayout } from './LearnLayout.tsx';
import { SavedScenarioList } from './SavedScenarioList.tsx';
import { sectionToShow } from './section.ts';
import { learnText } from './text.ts';
import { TopicContent } from './TopicContent.tsx';
import styles from './Learn.module.css';

/** The core course, and the lessons and scenarios by topic. It also shows the page of the user's saved scenarios. */
export function Learn() {
  const [content, retry] = useAsyncResult(fetchCatalogContent);
  const showsSaved = useStore((state) => state.page === 'savedScenarios');
  const section = useStore((state) => (content && !showsSaved ? sectionToShow(content, state) : null));
  const isSectionInUrl = useStore((state) => state.pageSection === section?.id);
  useEffect(() => {
    if (section && !isSectionInUrl) actions.recordPageSectionInUrl(section.id);
  }, [section, isSectionInUrl]);
  const topic = content?.syllabus.topics.find(({ id }) => id === section?.id);
  return (
    <Page className={styles.page} title={showsSaved ? learnText.saved.title : learnText.documentTitle(section?.title)}>
      {content ? (
        <LearnLayout syllabus={content.syllabus} section={section}>
          {showsSaved ? (
            <SavedScenarioList />
          ) : topic ? (
            <TopicContent key={topic.id} topic={topic} content={content} />
          ) : (
            <CourseContent content={content} />
          )}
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
