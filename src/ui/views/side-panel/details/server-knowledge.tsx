import { NarrationText } from '../../../components/text/NarrationText.tsx';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { lastHeardText } from '../../../../narration/index.ts';
import { actions, useStore, type ServerKnowledge, NO_EVENT } from '../../../store/index.ts';
import { TextButton, PanelSection } from '../shared/parts.tsx';
import styles from './DetailsTab.module.css';

const labels = {
  title: (id: number) => `What S${id} knows`,
  goTo: 'Go to the event in which this message arrived',
} as const;

/** Shows what the server knows about the others, while "View as" shows the cluster from that server's viewpoint. */
export function ViewpointKnowledge({ id }: { id: number }) {
  const isActive = useStore((state) => state.viewpointServer) === id;
  const knowledge = useWorkerQuery(actions.fetchServerKnowledge, isActive ? id : null);
  return knowledge ? <KnowledgeList knowledge={knowledge} /> : null;
}

/** Lists what a server last heard from each other server, which is all that it knows about them. */
export function KnowledgeList({ knowledge }: { knowledge: ServerKnowledge }) {
  const currentTime = useStore((state) => state.currentTime);
  return (
    <PanelSection title={labels.title(knowledge.server)}>
      <ul className={styles.heard}>
        {knowledge.others.map((lastContact) => (
          <li key={lastContact.server}>
            {lastContact.event === NO_EVENT ? (
              <NarrationText parts={lastHeardText(lastContact, currentTime)} showsTermsInCircles />
            ) : (
              <TextButton title={labels.goTo} onClick={() => actions.seekEvent(lastContact.event)}>
                <NarrationText parts={lastHeardText(lastContact, currentTime)} showsTermsInCircles />
              </TextButton>
            )}
          </li>
        ))}
      </ul>
    </PanelSection>
  );
}
