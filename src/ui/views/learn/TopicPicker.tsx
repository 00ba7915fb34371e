import { icons } from '../../kit/controls/index.ts';
import type { SyllabusTopic } from '../../../content/lessons/types.ts';
import { actions } from '../../store/index.ts';
import { learnText } from './text.ts';
import styles from './TopicPicker.module.css';

/** The page's heading on a narrow screen. It opens the browser's own list of the topics. */
export function TopicPicker(props: {
  readonly topics: readonly SyllabusTopic[];
  /** Null on the page of saved scenarios. */
  readonly topic: SyllabusTopic | null;
}) {
  const { topics, topic } = props;
  return (
    <div className={styles.picker}>
      <div>
        <p>{topic ? learnText.topicPosition(topics.indexOf(topic) + 1, topics.length) : learnText.title}</p>
        <h1>{(topic ?? learnText.saved).title}</h1>
      </div>
      <span aria-hidden="true">
        {learnText.allTopics}
        <icons.ChevronDown />
      </span>
      <select
        aria-label={learnText.allTopics}
        value={topic?.id ?? ''}
        onChange={({ currentTarget: { value } }) =>
          value === '' ? actions.setPage('savedScenarios') : actions.setPage('learn', value)
        }
      >
        {topics.map(({ id, title }) => (
          <option key={id} value={id}>
            {title}
          </option>
        ))}
        <option value="">{learnText.saved.title}</option>
      </select>
    </div>
  );
}
