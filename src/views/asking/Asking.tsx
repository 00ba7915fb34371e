import { useEffect, useRef } from 'react';
import { OverPage } from '../../components/page/OverPage.tsx';
import { Button } from '../../design/controls/index.ts';
import { answers, asking, type Shown, useAsking } from '../../store/asking/index.ts';
import { actions, useStore } from '../../store/index.ts';
import { AskedBefore } from './AskedBefore.tsx';
import { QueryForm } from './form/QueryForm.tsx';
import { Heading } from './Heading.tsx';
import { Prospects } from './Prospects.tsx';
import { ShownAnswer, SpokenEnding } from './ShownAnswer.tsx';
import { Suggestions } from './Suggestions.tsx';
import { words } from './words.ts';
import styles from './Asking.module.css';

/** A question about all runs, its bounds, and the answer as a run. */
export function Asking() {
  const ask = useStore((state) => state.ask);
  useEffect(() => {
    void asking.ask(ask);
    return () => void asking.leave();
  }, [ask]);
  const { form, shown } = useAsking();
  const id = shown.kind === 'answer' ? shown.id : 0;
  const page = useRef<HTMLDivElement>(null);
  const answer = useRef<HTMLElement>(null);
  useEffect(() => {
    if (shown.kind === 'nothing') page.current!.querySelector<HTMLElement>('input:checked')?.focus();
    else if (shown.kind !== 'waiting') turnTo(answer.current!, page.current!);
  }, [shown.kind, id]);
  return (
    <OverPage title={words.title} sentence={words.sentence} onEscape={answers.stopAll}>
      <div ref={page} className={styles.page}>
        <div className={styles.side}>{form && <QueryForm form={form} isAgain={id !== 0} />}</div>
        <section ref={answer} className={styles.main} aria-label={words.answer} tabIndex={-1}>
          <Content shown={shown} />
          <AskedBefore except={id} />
          {form && <Suggestions />}
        </section>
      </div>
      <SpokenEnding id={id} />
    </OverPage>
  );
}

/** Whoever types in the form goes on there. On a phone the answer stands below it. */
function turnTo(answer: HTMLElement, page: HTMLElement): void {
  answer.scrollTop = 0;
  page.scrollTop = answer.offsetTop;
  if (!document.activeElement?.closest('form') || page.scrollTop > 0) answer.focus({ preventScroll: true });
}

function Content({ shown }: { readonly shown: Shown }) {
  switch (shown.kind) {
    case 'waiting':
      return <p role="status">{words.waiting}</p>;
    case 'nothing':
      return <Heading title={words.intro} detail={words.how} />;
    case 'problem':
      return (
        <div role="alert">
          <Heading title={words.noSearch} detail={shown.problem} />
        </div>
      );
    case 'answer':
      return <ShownAnswer key={shown.id} id={shown.id} />;
    case 'next':
      return <Prospects {...shown} />;
    case 'need': {
      const { kind, why, scenario } = shown.need;
      return (
        <Heading kicker={words.needed(shown.rule)} title={words.need[kind]} detail={words.withoutIt(why)}>
          {scenario !== null && (
            <Button look="primary" onClick={() => void actions.openScenario(scenario, { playing: true })}>
              {words.scenario}
            </Button>
          )}
        </Heading>
      );
    }
  }
}
