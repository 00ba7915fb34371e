import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { Button } from '../../../kit/controls/index.ts';
import { lastHeardText } from '../../../../narration/index.ts';
import { actions, useStore, type ServerKnowledge } from '../../../store/index.ts';
import { LineButton, PanelSection } from '../shared/parts.tsx';
import styles from './InspectTab.module.css';

const labels = {
  viewAs: (id: number) => `View as S${id}`,
  help: 'Dim everything that this server cannot know.',
  title: (id: number) => `What S${id} knows`,
  goTo: 'Go to the event in which this message arrived',
} as const;

/** Looks at the cluster through the eyes of one server: what it cannot know is dimmed everywhere. */
export function ViewAsButton({ id }: { id: number }) {
  const on = useStore((state) => state.viewAs) === id;
  return (
    <>
      <div>
        <Button aria-pressed={on} title={labels.help} onClick={() => actions.setViewAs(on ? 0 : id)}>
          {labels.viewAs(id)}
        </Button>
      </div>
      {on && <Asked id={id} />}
    </>
  );
}

function Asked({ id }: { id: number }) {
  const known = useWorkerQuery(actions.fetchServerKnowledge, id);
  return known ? <KnowledgeList known={known} /> : null;
}

/** What it last heard from each of the others: all that it can know of them. */
export function KnowledgeList({ known }: { known: ServerKnowledge }) {
  const clock = useStore((state) => state.clock);
  return (
    <PanelSection title={labels.title(known.server)}>
      <ul className={styles.heard}>
        {known.others.map((heard) => (
          <li key={heard.server}>
            {heard.event < 0 ? (
              <NarrationText parts={lastHeardText(heard, clock)} bullets />
            ) : (
              <LineButton title={labels.goTo} onClick={() => actions.seekEvent(heard.event)}>
                <NarrationText parts={lastHeardText(heard, clock)} bullets />
              </LineButton>
            )}
          </li>
        ))}
      </ul>
    </PanelSection>
  );
}
