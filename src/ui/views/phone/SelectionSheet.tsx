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

const NO_ARGUMENTS = {};
const openWhy = () => actions.openPanel('why');

/** Shows the selection and its actions. If nothing is selected, shows the latest key event instead. */
export function SelectionSheet() {
  const isSelectionEmpty = useStore((state) => state.selection.kind === 'none');
  const hasViolation = useStore(selectHasViolation);
  const hasScenario = useStore((state) => state.scenario !== null);
  return (
    <section aria-label={phoneText.sheet} className={styles.sheet} tabIndex={0}>
      {isSelectionEmpty ? (
        <>
          {hasScenario && <ScenarioSheet />}
          {hasViolation && (
            <Button variant="primary" className={styles.showMe} onClick={showFirstViolation}>
              {phoneText.showMe}
            </Button>
          )}
          <LatestEventAndActions>
            {/* `ScenarioSheet` already includes these chips. */}
            {!hasScenario && (
              <>
                <DisabledRuleChip />
                <OptionsChip />
              </>
            )}
          </LatestEventAndActions>
        </>
      ) : (
        <>
          <Button className={styles.why} onClick={openWhy}>
            {phoneText.why}
          </Button>
          <DeferredActiveTab tab="details" />
        </>
      )}
    </section>
  );
}

function LatestEventAndActions({ children }: { readonly children: ReactNode }) {
  const row = useWorkerQuery(actions.fetchLatestKeyEvent, NO_ARGUMENTS);
  // The membership tool is toggled here, because the cluster view has no room for another button on a phone.
  const isMembershipTool = useStore(({ pointerTool }) => pointerTool === 'members');
  return (
    <>
      <div className={styles.latest}>{row ? <LatestEvent row={row} /> : <h2>{phoneText.nothingYet}</h2>}</div>
      <div className={styles.actions}>
        <Button onClick={() => actions.openDialog('write')}>{phoneText.write}</Button>
        <Button onClick={() => actions.openDialog('read')}>{phoneText.read}</Button>
        <Button
          aria-pressed={isMembershipTool}
          onClick={() => actions.setPointerTool(isMembershipTool ? 'select' : 'members')}
        >
          {phoneText.members}
        </Button>
        {row && <Button onClick={openWhy}>{phoneText.why}</Button>}
        {children}
        <TourOffer />
      </div>
    </>
  );
}
