import { useMemo } from 'react';
import { useStore } from '../../store/index.ts';
import { type CatalogContent, fetchCatalogContent } from '../../components/page/catalog-content.ts';
import { Page } from '../../components/page/Page.tsx';
import { PageLoadStatus } from '../../components/page/PageLoadStatus.tsx';
import { useAsyncResult } from '../../components/page/use-async-result.ts';
import { AssignmentsCard } from '../assignments/AssignmentsCard.tsx';
import { CurrentRunCard } from './CurrentRunCard.tsx';
import { InstructorNotes } from './InstructorNotes.tsx';
import { materialListsOf } from './materials.ts';
import { PlanList } from './PlanList.tsx';
import { LivePollCard } from './poll/LivePollCard.tsx';
import { teachText } from './text.ts';
import styles from './Teach.module.css';

/** The page for instructors: lesson plans, the notes for every lesson and scenario, and tools for the classroom. */
export function Teach() {
  const [content, retry] = useAsyncResult(fetchCatalogContent);
  return (
    <Page className={styles.page} title={teachText.title}>
      <div className={styles.header}>
        <h1>{teachText.title}</h1>
        <p>{teachText.sentence}</p>
        {/* The single-file build has no manual next to it. */}
        {!import.meta.env['VITE_SINGLE'] && (
          <a href="manual/teaching.html" target="_blank">
            {teachText.guide}
          </a>
        )}
      </div>
      {content ? (
        <Columns content={content} />
      ) : (
        <PageLoadStatus
          text={content === null ? teachText.failed : teachText.loading}
          failed={content === null}
          onRetry={retry}
        />
      )}
    </Page>
  );
}

function Columns({ content }: { readonly content: CatalogContent }) {
  const lists = useMemo(() => materialListsOf(content), [content]);
  const section = useStore((state) => state.pageSection);
  const shownList = lists.find(({ id }) => id === section) ?? lists[0]!;
  return (
    <div className={styles.columns}>
      <PlanList lists={lists} shownList={shownList} />
      <InstructorNotes lists={lists} shownList={shownList} />
      <div className={styles.tools}>
        <LivePollCard />
        <AssignmentsCard />
        <CurrentRunCard />
      </div>
    </div>
  );
}
