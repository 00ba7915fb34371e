import type { ReactNode } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { actions, useStore } from '../../store/index.ts';
import { OptionsChip } from '../../components/rules/OptionsChip.tsx';
import { DisabledRuleChip } from '../../components/rules/DisabledRuleChip.tsx';
import { selectHasViolation, showFirstViolation } from '../../components/violations.ts';
import { TourOffer } from '../../components/tour/TourOffer.tsx';
import { useWorkerQuery } from '../../hooks/use-worker-query.ts';
import styles from './phone.module.css';
import { phoneText } from './text.ts';
import { DeferredActiveTab } from '../side-panel/SidePanel.tsx';
import { ScenarioSheet } from '../scenario/ScenarioStrip.tsx';

const LatestEvent = lazyComponent(async () => (await import('./LatestEvent.tsx')).LatestEvent);

const LATEST = {};
const openWhy = () => actions.openPanel('why');

/** What is selected and what can be done with it; with nothing selected, what happened last and why. */
export function SelectionSheet() {
  const nothing = useStore((state) => state.selection.kind === 'none');
  const isBroken = useStore(selectHasViolation);
  const scenario = useStore((state) => state.scenario !== null);
  return (
    <section aria-label={phoneText.sheet} className={styles.sheet} tabIndex={0}>
      {nothing ? (
        <>
          {scenario && <ScenarioSheet />}
          {isBroken && (
            <Button look="primary" className={styles.showMe} onClick={showFirstViolation}>
              {phoneText.showMe}
            </Button>
          )}
          <Latest>
            {/* A scenario has them with its own words. */}
            {!scenario && (
              <>
                <DisabledRuleChip />
                <OptionsChip />
              </>
            )}
          </Latest>
        </>
      ) : (
        <>
          <Button className={styles.why} onClick={openWhy}>
            {phoneText.why}
          </Button>
          <DeferredActiveTab tab="inspect" />
        </>
      )}
    </section>
  );
}

function Latest({ children }: { readonly children: ReactNode }) {
  const row = useWorkerQuery(actions.fetchLatestKeyEvent, LATEST);
  // Its card lies on the stage, where there is no room for one more button.
  const changes = useStore(({ tool }) => tool === 'members');
  return (
    <>
      <div className={styles.latest}>{row ? <LatestEvent row={row} /> : <h2>{phoneText.nothingYet}</h2>}</div>
      <div className={styles.acts}>
        <Button onClick={() => actions.openDialog('write')}>{phoneText.write}</Button>
        <Button onClick={() => actions.openDialog('read')}>{phoneText.read}</Button>
        <Button aria-pressed={changes} onClick={() => actions.setTool(changes ? 'select' : 'members')}>
          {phoneText.members}
        </Button>
        {row && <Button onClick={openWhy}>{phoneText.why}</Button>}
        {children}
        <TourOffer />
      </div>
    </>
  );
}
