/** The markup of "Invent Raft". An island is a part that the browser renders again, to make it respond. */
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server.edge';
import { createStore } from 'zustand/vanilla';
import { ESSAY_TEXT } from '../../content/essay/ending.ts';
import { failureBoard, withFix } from '../../content/essay/moves.ts';
import { ESSAY_RULES } from '../../content/essay/rules.ts';
import { SECTIONS } from '../../content/essay/sections.ts';
import type { Fix, Section } from '../../content/essay/types.ts';
import { RuleCard } from '../../ui/components/rule-card/RuleCard.tsx';
import { Logo } from '../../ui/kit/glyphs/Logo.tsx';
import { TermPatterns } from '../../ui/kit/glyphs/TermPatterns.tsx';
import { Banner } from '../../ui/views/essay/Banner.tsx';
import type { AsyncEssayApi } from '../../ui/views/essay/context.ts';
import { type Island, loadIsland } from '../../ui/views/essay/islands.tsx';
import { Markup } from '../../ui/views/essay/Markup.tsx';
import type { PlayableBoardProps } from '../../ui/views/essay/PlayableBoard.tsx';
import { Lists } from '../../ui/views/essay/SalePicture.tsx';
import { limitsText, MESSAGE_LIMIT, movesText } from '../../ui/views/essay/text.ts';
import { createEssayService } from '../../workers/essay/service.ts';

const service = createEssayService();
const environment = {
  api: service as unknown as AsyncEssayApi,
  boardMoves: createStore(() => ({})),
  boardOutcomes: createStore(() => ({})),
};

const VERDICTS = { holds: 'Holds so\u00a0far', broken: 'Broken', stuck: 'Stuck', safeButStuck: 'Safe, but stuck' };
const NEXT_STEPS = [
  ['./#learn', 'Take the course'],
  ['./#write-raft', 'Write Raft in code'],
  ['./#cluster', 'Open the Playground'],
];

const Paragraphs = ({ texts }: { readonly texts: readonly string[] }): ReactNode =>
  texts.map((text) => (
    <p key={text}>
      <Markup text={text} />
    </p>
  ));

/** It would give away the solution of the board above it, so the style sheet unfolds it when that board is won. */
const Explanation = ({ texts }: { readonly texts: readonly string[] }): ReactNode => (
  <details className="explanation">
    <summary>Skip the board, and read what happens</summary>
    <Paragraphs texts={texts} />
  </details>
);

/** `renderEssay` fills in each island, whose content is asynchronous. */
const islands: Island[] = [];
const Live = (island: Island): ReactNode => (
  <div className={`island-${island.kind}`} data-island={JSON.stringify(island)}>
    <slot name={String(islands.push(island) - 1)} />
  </div>
);

/** Without scripts and on paper, a list of moves takes the place of Show me. */
function Board(props: PlayableBoardProps): ReactNode {
  const { board } = props;
  const views = board.solution.map((_, i) => service.getView({ board, moves: board.solution.slice(0, i + 1) }));
  return (
    <div className="exercise">
      <Live kind="board" {...props} />
      <details className="solution">
        <summary>Show me</summary>
        <ol>
          {views.map(({ result }, i) => (
            <li key={i}>{result}</li>
          ))}
        </ol>
        <Lists scene={views.at(-1)!.scenes.at(-1)!} />
      </details>
    </div>
  );
}

interface FixProps {
  readonly section: Section;
  readonly ruleIndex: number;
  readonly fix: Fix;
  readonly name: string;
}

function Failure({ section, ruleIndex, fix, name }: FixProps): ReactNode {
  const board = failureBoard(section.board, ruleIndex, fix);
  let count = 0;
  const panels = fix.failure!.panels.map(({ moves, caption }) => {
    const erasedSince = count;
    count += moves.length;
    const range = moves.length > 1 ? `Moves ${erasedSince + 1}–${count}.` : `Move ${count}.`;
    return { range, caption, view: service.getView({ board, moves: board.solution.slice(0, count), erasedSince }) };
  });
  const isBroken = fix.verdict === 'broken';
  const title = !isBroken
    ? `With one server down, fix ${name} gets stuck`
    : `${fix.disabledRules ? `The checker broke fix ${name}` : `Fix ${name} fails`}, in ${movesText(count)}`;
  return (
    <div className="frame failure">
      <Banner tone={isBroken ? 'broken' : 'stuck'} title={title} note={fix.failure!.note} view={panels.at(-1)!.view} />
      <ol className="panels">
        {panels.map(({ range, caption, view }) => (
          <li key={range}>
            <p>
              <span className="range">{range}</span> <Markup text={caption} />
            </p>
            <Lists scene={view.scenes.at(-1)!} />
          </li>
        ))}
      </ol>
      <Live kind="failure" board={board} title={title} />
    </div>
  );
}

function Choice(props: FixProps): ReactNode {
  const { section, ruleIndex, fix, name } = props;
  const { verdict, opening, searchBounds, encore } = fix;
  const fixedBoard = withFix(section.board, ruleIndex, fix);
  const holds = verdict === 'holds';
  const search = searchBounds
    ? `From a new cluster, the checker tries every order of events, up to ${limitsText({ bounds: searchBounds })}, and finds no double sale. ${MESSAGE_LIMIT} Nobody crashes.`
    : `The checker tries every order of this board’s moves, up to ${limitsText(fixedBoard)}, and finds no attack.`;
  return (
    <details className="fix" id={`${section.id}-${name.toLowerCase()}`} data-verdict={verdict}>
      <summary>
        <b className="letter">{name}</b> <span>{fix.text}</span>{' '}
        <b className="verdict">{holds && ruleIndex === SECTIONS.length - 1 ? 'Holds' : VERDICTS[verdict]}</b>
      </summary>
      {opening && <Paragraphs texts={[opening]} />}
      {(holds || !opening) && fix.disabledRules && (
        <Live
          kind="replay"
          id={section.id}
          board={section.board}
          fixedBoard={fixedBoard}
          fixName={name}
          holds={holds}
        />
      )}
      {!holds && searchBounds && <p>{search}</p>}
      {fix.failure && <Failure {...props} />}
      <Paragraphs texts={holds ? [...fix.paragraphs, search] : fix.paragraphs} />
      {verdict === 'broken' && fix.disabledRules && (
        <p>This fix is to blame: the attack works even with all of Raft’s other rules.</p>
      )}
      {encore && (
        <>
          <Paragraphs texts={[encore.before]} />
          <Board id={`${section.id}-encore`} board={encore.board} tip={encore.tip} />
          <Explanation texts={[encore.after]} />
        </>
      )}
      {holds && <RuleCard rules={ESSAY_RULES} foundCount={ruleIndex + 1} />}
    </details>
  );
}

function EssaySection({ section, index }: { readonly section: Section; readonly index: number }): ReactNode {
  const { id, title, before, board, tip, after, fixes } = section;
  return (
    <section id={id}>
      <h2>
        <span>{`${index + 1}.`}</span> {title}
      </h2>
      {index > 0 && (
        <>
          <Paragraphs texts={before} />
          <Board id={id} board={board} tip={tip} />
        </>
      )}
      {index > 0 && after.length > 1 && <Explanation texts={after.slice(0, 1)} />}
      <Paragraphs texts={index > 0 ? after.slice(-1) : after} />
      <div className="choices">
        {fixes.map((fix, i) => (
          <Choice key={fix.text} section={section} ruleIndex={index} fix={fix} name={'ABC'[i]!} />
        ))}
      </div>
    </section>
  );
}

function Essay(): ReactNode {
  const { id, before, board, tip } = SECTIONS[0]!;
  return (
    <>
      <header>
        <a href="./">
          <Logo /> Raftarium
        </a>
        <p className="progress">
          <span>
            Your rules: <span id="found">0</span> of 6
          </span>
          {ESSAY_RULES.map(({ name }) => (
            <i key={name} />
          ))}
        </p>
        <p id="load-failed" role="alert" hidden>
          The boards failed to load. Check your connection and reload the page, or read on without them.
        </p>
      </header>
      <main>
        <div className="hero">
          <div>
            <h1>{ESSAY_TEXT.title}</h1> <p className="duration">{ESSAY_TEXT.duration}</p>
            <Paragraphs texts={before} />
          </div>
          <Board id={id} board={board} tip={tip} isFirst />
        </div>
        <TermPatterns />
        <Paragraphs texts={[ESSAY_TEXT.promise]} />
        {SECTIONS.map((section, index) => (
          <EssaySection key={section.id} section={section} index={index} />
        ))}
        <section id="raft">
          <h2 className="finale">{ESSAY_TEXT.endingTitle}</h2>
          <Paragraphs texts={ESSAY_TEXT.vocabulary} />
          <Live kind="checker" />
          <Paragraphs texts={ESSAY_TEXT.leftOut} />
          <nav aria-label="Next steps">
            <button type="button" className="primary" data-action="copyLink" aria-live="polite">
              Copy the link
            </button>
            <button type="button" data-action="saveCard">
              Save my card
            </button>
            {NEXT_STEPS.map(([href, label]) => (
              <a key={href} href={href}>
                {label}
              </a>
            ))}
            <a href="https://raft.github.io/raft.pdf">Read the paper</a>
          </nav>
        </section>
      </main>
    </>
  );
}

export async function renderEssay(): Promise<string> {
  const markup = renderToStaticMarkup(<Essay />);
  const contents = await Promise.all(islands.splice(0).map((island) => loadIsland(island, environment)));
  return markup.replaceAll(/<slot name="(\d+)"><\/slot>/g, (_, i: string) => renderToStaticMarkup(contents[Number(i)]));
}
