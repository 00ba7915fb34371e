import type { ReactNode } from 'react';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { actions, useStore, type State } from '../../store/index.ts';
import { HeadlineText, Logo } from '../../components/headline/HeadlineText.tsx';
import { useWorkerQuery } from '../../hooks/use-worker-query.ts';
import { perspectiveHeadline } from '../../../narration/state/perspective-headline.ts';
import { Navigation } from './Navigation.tsx';
import styles from '../../components/headline/Headline.module.css';
import { headlineBarText } from './text.ts';

/** It brings the words of all events, which the first picture does without. */
const EventHeadline = lazyComponent(async () => (await import('../spacetime/EventHeadline.tsx')).EventHeadline);

/** In the space-time diagram the headline tells of the selected event; a broken property comes before it. */
const selectTold = ({ dock, selection, headline }: State) =>
  dock === 'spaceTime' && selection.kind === 'event' && !headline.broken ? selection.event : -1;

/** One sentence that is always true, in the largest type (design §1). */
export function HeadlineBar() {
  const { term, text, support, broken } = useStore((state) => state.headline);
  const told = useStore(selectTold);
  const viewAs = useStore((state) => (state.headline.broken ? 0 : state.viewAs));
  const always = <HeadlineText term={term} text={text || headlineBarText.loading} support={support} />;
  return (
    <header className={styles.headline} data-broken={broken || undefined}>
      <span className={styles.mark}>
        <Logo />
      </span>
      {viewAs !== 0 ? (
        <SeenHeadline viewAs={viewAs} otherwise={always} />
      ) : told < 0 ? (
        always
      ) : (
        <EventHeadline event={told} otherwise={always} fallback={always} />
      )}
      <Navigation />
    </header>
  );
}

/** While the page looks through one server's eyes the headline tells nothing that it cannot know. */
function SeenHeadline({ viewAs, otherwise }: { readonly viewAs: number; readonly otherwise: ReactNode }) {
  const knowledge = useWorkerQuery(actions.fetchServerKnowledge, viewAs);
  const self = useStore(({ servers }) => servers[viewAs]);
  const clock = useStore(({ clock }) => clock);
  if (!self || !knowledge) return otherwise;
  return <HeadlineText {...perspectiveHeadline(self, knowledge.others, clock)} />;
}
