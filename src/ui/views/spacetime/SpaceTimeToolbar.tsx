import { Button } from '../../kit/controls/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { fitTo, followNow, toggleHeartbeatsCollapsed, useDiagramViewport } from '../../store/viewports/space-time.ts';
import { chainQueryFor } from './use-causal-chain.ts';
import { spaceTimeText } from './text.ts';

const selectPanned = (look: { readonly window: unknown }) => look.window !== null;
const selectCollapsed = (look: { readonly collapsed: boolean }) => look.collapsed;

/** How the diagram is looked at; on the headline where it has room, else above the diagram. */
export function SpaceTimeToolbar({ headline }: { readonly headline: boolean }) {
  const selection = useStore((state) => state.selection);
  const collapsed = useDiagramViewport(selectCollapsed);
  const look = headline ? 'headline' : 'plain';
  const question = chainQueryFor(selection);
  return (
    <>
      <BackToNow look={look} />
      <Button look={look} aria-pressed={collapsed} onClick={toggleHeartbeatsCollapsed}>
        {spaceTimeText.collapse}
      </Button>
      <Button
        look={look}
        unavailable={question === null}
        tip={question === null ? spaceTimeText.nothingToFit : ''}
        onClick={() => question && void fitCauses(question)}
      >
        {spaceTimeText.fit}
      </Button>
      <Button look={headline ? 'headline' : 'primary'} data-strong="" onClick={() => actions.setDock('timeline')}>
        {spaceTimeText.back}
      </Button>
    </>
  );
}

/** The way back for who has slid the window away. */
export function BackToNow({ look }: { readonly look: 'headline' | 'plain' }) {
  return (
    useDiagramViewport(selectPanned) && (
      <Button look={look} onClick={followNow}>
        {spaceTimeText.backToNow}
      </Button>
    )
  );
}

/** From the first cause to the last effect. */
async function fitCauses(question: NonNullable<ReturnType<typeof chainQueryFor>>): Promise<void> {
  const explanation = await actions.fetchExplanation(question);
  if (!explanation) return;
  const { causes, event, effects, inFlight } = explanation;
  const times = [
    ...causes.map(({ row }) => row.at),
    ...(event ? [event.at] : []),
    ...effects.map(({ at }) => at),
    ...inFlight.map(({ deliverAt }) => deliverAt).filter(Number.isFinite),
  ];
  if (times.length > 0) fitTo(Math.min(...times), Math.max(...times));
}
