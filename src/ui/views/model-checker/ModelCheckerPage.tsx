import { useEffect, useRef } from 'react';
import { Page } from '../../components/page/Page.tsx';
import { useToolParentPage } from '../../hooks/use-tool-parent-page.ts';
import { Button } from '../../kit/controls/index.ts';
import {
  modelCheckResults,
  queryFormActions,
  type ModelCheckOutput,
  useQueryForm,
} from '../../store/model-checker/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { PreviousSearches } from './PreviousSearches.tsx';
import { QueryForm } from './form/QueryForm.tsx';
import { ResultHeading } from './ResultHeading.tsx';
import { NextSteps } from './NextSteps.tsx';
import { SearchResult, ResultAnnouncement } from './SearchResult.tsx';
import { SuggestedQueries } from './SuggestedQueries.tsx';
import { modelCheckerText } from './text.ts';
import styles from './model-checker.module.css';

/** The model checker's page: a form for the question and its bounds, next to the result. */
export function ModelCheckerPage() {
  const preset = useStore((state) => state.initialModelCheck);
  useEffect(() => {
    void queryFormActions.applyPreset(preset);
    return () => void queryFormActions.leave();
  }, [preset]);
  const parentPage = useToolParentPage();
  const { form, output } = useQueryForm();
  const shownSearchId = output.kind === 'searchResult' ? output.id : null;
  const page = useRef<HTMLDivElement>(null);
  const resultSection = useRef<HTMLElement>(null);
  useEffect(() => {
    if (output.kind === 'nothing')
      page.current!.querySelector<HTMLElement>('input:checked')?.focus({ preventScroll: true });
    else if (output.kind !== 'waiting') revealResult(resultSection.current!);
  }, [output.kind, shownSearchId]);
  return (
    <Page
      title={modelCheckerText.title}
      header={{ sentence: modelCheckerText.subtitle, parent: parentPage }}
      className={styles.toolPage}
      onEscape={modelCheckResults.stopAll}
    >
      <div ref={page} className={styles.page}>
        <div className={styles.side}>{form && <QueryForm form={form} hasSearched={shownSearchId !== null} />}</div>
        <section ref={resultSection} className={styles.main} aria-label={modelCheckerText.resultLabel} tabIndex={-1}>
          <Content output={output} />
          <PreviousSearches currentSearchId={shownSearchId} />
          {form && <SuggestedQueries />}
        </section>
      </div>
      <ResultAnnouncement id={shownSearchId} />
    </Page>
  );
}

/**
 * Scrolls to the result and focuses it. A user who is in the form keeps the focus, unless the page had to scroll, as on
 * a phone.
 */
function revealResult(resultSection: HTMLElement): void {
  const page = resultSection.closest('main')!;
  resultSection.scrollTop = 0;
  page.scrollTop += resultSection.getBoundingClientRect().top - page.getBoundingClientRect().top;
  if (!document.activeElement?.closest('form') || page.scrollTop > 0) resultSection.focus({ preventScroll: true });
}

function Content({ output }: { readonly output: ModelCheckOutput }) {
  switch (output.kind) {
    case 'waiting':
      return <p role="status">{modelCheckerText.loadingClusterState}</p>;
    case 'nothing':
      return <ResultHeading title={modelCheckerText.intro} detail={modelCheckerText.introDetail} />;
    case 'problem':
      return (
        <div role="alert">
          <ResultHeading title={modelCheckerText.unsupportedQuestion} detail={output.problem} />
        </div>
      );
    case 'searchResult':
      return <SearchResult key={output.id} id={output.id} />;
    case 'nextOutcomes':
      return <NextSteps {...output} />;
    case 'ruleNecessity': {
      const { kind, reason, exampleScenario } = output.necessity;
      return (
        <ResultHeading
          overline={modelCheckerText.isRuleNeeded(output.rule)}
          title={modelCheckerText.whyRuleIsNeeded[kind]}
          detail={modelCheckerText.withoutRule(reason)}
        >
          {exampleScenario !== null && (
            <Button variant="primary" onClick={() => void actions.openScenario(exampleScenario)}>
              {modelCheckerText.playScenario}
            </Button>
          )}
        </ResultHeading>
      );
    }
  }
}
