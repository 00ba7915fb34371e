import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { Button, icons } from '../../kit/controls/index.ts';
import type { SyllabusTopic } from '../../../content/lessons/types.ts';
import { actions, type Syllabus, useStore } from '../../store/index.ts';
import { useWindowValue } from '../../hooks/use-screen.ts';
import { PageLink } from '../../components/page/PageLink.tsx';
import { PageSidebar, SidebarList } from '../../components/page-sidebar/PageSidebar.tsx';
import { startTour } from '../../components/tour/start-tour.ts';
import { countCompletedLessons } from './lesson-progress.ts';
import { learnText } from './text.ts';
import { TopicPicker } from './TopicPicker.tsx';
import styles from './Learn.module.css';

interface Props {
  readonly syllabus: Syllabus;
  /** Null on the page of saved scenarios. */
  readonly topic: SyllabusTopic | null;
}

const MIN_WIDTH_WITH_SIDEBAR = 900;

/** Puts the list of topics beside the content, or a topic picker above it on a narrow screen. */
export function LearnLayout({ syllabus, topic, children }: Props & { readonly children: ReactNode }) {
  const hasSidebar = useWindowValue(({ width }) => width >= MIN_WIDTH_WITH_SIDEBAR, true);
  const layout = useRef<HTMLDivElement>(null);
  // Each topic starts at its top.
  useLayoutEffect(() => {
    layout.current!.closest('main')!.scrollTop = 0;
  }, [topic]);
  return (
    <div ref={layout} className={styles.layout}>
      {hasSidebar && <TopicSidebar syllabus={syllabus} topic={topic} />}
      <div className={styles.content}>
        {hasSidebar ? (
          <div className={styles.header}>
            <h1>{(topic ?? learnText.saved).title}</h1>
            <p>{topic?.goal ?? learnText.saved.sentence}</p>
          </div>
        ) : (
          <TopicPicker topics={syllabus.topics} topic={topic} />
        )}
        {children}
        {!hasSidebar && topic && (
          <div className={styles.extras}>
            <Button onClick={startTour}>
              <icons.Play />
              {learnText.tour}
            </Button>
            <Button onClick={() => actions.setPage('savedScenarios')}>
              <icons.Duplicate />
              {learnText.saved.title}
            </Button>
          </div>
        )}
      </div>
    </div>
  );
}

function TopicSidebar({ syllabus: { topics, lessons }, topic: shownTopic }: Props) {
  const progress = useStore((state) => state.progress);
  return (
    <PageSidebar
      className={styles.sidebar}
      label={learnText.topics}
      title={learnText.title}
      subtitle={learnText.lessonsDone(countCompletedLessons(lessons, progress), lessons.length)}
      footer={
        <SidebarList>
          <li>
            <button type="button" onClick={startTour}>
              <icons.Play />
              {learnText.tour}
            </button>
          </li>
          <li>
            <PageLink page="savedScenarios" aria-current={shownTopic === null ? 'page' : undefined}>
              <icons.Duplicate />
              {learnText.saved.title}
            </PageLink>
          </li>
        </SidebarList>
      }
    >
      <SidebarList>
        {topics.map((topic) => {
          const topicLessons = lessons.filter((lesson) => lesson.topic === topic.id);
          const doneCount = countCompletedLessons(topicLessons, progress);
          const isCurrent = topic === shownTopic;
          return (
            <li key={topic.id}>
              <PageLink page="learn" section={topic.id} aria-current={isCurrent ? 'page' : undefined}>
                {topic.title}{' '}
                <small role="img" aria-label={learnText.lessonsDone(doneCount, topicLessons.length)}>
                  {doneCount < topicLessons.length ? (
                    learnText.doneFraction(doneCount, topicLessons.length)
                  ) : (
                    <span className={isCurrent ? undefined : styles.done}>
                      <icons.Check />
                    </span>
                  )}
                </small>
              </PageLink>
            </li>
          );
        })}
      </SidebarList>
    </PageSidebar>
  );
}
