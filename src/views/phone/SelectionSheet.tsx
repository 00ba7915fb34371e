import { lazy, type ReactNode, Suspense } from 'react';
import { Button } from '../../design/controls/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { OptionsChip } from '../../components/rules/OptionsChip.tsx';
import { RuleChip } from '../../components/rules/RuleChip.tsx';
import { selectIsBroken, showMe } from '../../components/showMe.ts';
import { TourOffer } from '../../components/tour/TourOffer.tsx';
import { useAnswer } from '../../components/useAnswer.ts';
import styles from './phone.module.css';
import { words } from './words.ts';
import { Panel } from '../panel/SidePanel.tsx';
import { ScenarioSheet } from '../scenario/Scenario.tsx';

const Told = lazy(() => import('./Told.tsx').then((loaded) => ({ default: loaded.Told })));

const LATEST = {};
const openWhy = () => actions.openPanel('why');

/** What is selected and what can be done with it; with nothing selected, what happened last and why. */
export function SelectionSheet() {
  const nothing = useStore((state) => state.selection.kind === 'none');
  const isBroken = useStore(selectIsBroken);
  const scenario = useStore((state) => state.scenario !== null);
  return (
    <section aria-label={words.sheet} className={styles.sheet} tabIndex={0}>
      {nothing ? (
        <>
          {scenario && <ScenarioSheet />}
          {isBroken && (
            <Button look="primary" className={styles.showMe} onClick={showMe}>
              {words.showMe}
            </Button>
          )}
          <Latest>
            {/* A scenario has them with its own words. */}
            {!scenario && (
              <>
                <RuleChip />
                <OptionsChip />
              </>
            )}
          </Latest>
        </>
      ) : (
        <>
          <Button className={styles.why} onClick={openWhy}>
            {words.why}
          </Button>
          <Suspense>
            <Panel tab="inspect" />
          </Suspense>
        </>
      )}
    </section>
  );
}

function Latest({ children }: { readonly children: ReactNode }) {
  const row = useAnswer(actions.fetchLatestKeyEvent, LATEST);
  // Its card lies on the stage, where there is no room for one more button.
  const changes = useStore(({ tool }) => tool === 'members');
  return (
    <>
      <div className={styles.latest}>
        {row ? (
          <Suspense>
            <Told row={row} />
          </Suspense>
        ) : (
          <h2>{words.nothingYet}</h2>
        )}
      </div>
      <div className={styles.acts}>
        <Button onClick={() => actions.openDialog('write')}>{words.write}</Button>
        <Button onClick={() => actions.openDialog('read')}>{words.read}</Button>
        <Button aria-pressed={changes} onClick={() => actions.setTool(changes ? 'select' : 'members')}>
          {words.members}
        </Button>
        {row && <Button onClick={openWhy}>{words.why}</Button>}
        {children}
        <TourOffer />
      </div>
    </>
  );
}
