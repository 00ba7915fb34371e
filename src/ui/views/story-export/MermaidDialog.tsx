import { useRef } from 'react';
import { disabledRulesSummary, rulesEverDisabled } from '../../../narration/rules/disabled-rules.ts';
import { ExportStatus } from '../../components/file-export/ExportStatus.tsx';
import { exportFileName, saveFile } from '../../components/image-export/files.ts';
import { useAsyncResult } from '../../components/page/use-async-result.ts';
import { unsafeReadWarnings } from '../../components/slide/violation.ts';
import { runTitle } from '../../store/scenarios/run-title.ts';
import { manualCopyHint, useCopy } from '../../hooks/use-copy.ts';
import { isMac } from '../../kit/platform.ts';
import { Button, Dialog } from '../../kit/controls/index.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { getScenarioStepsOnBranch } from '../../store/run/story.ts';
import { dialogText } from '../dialogs/text.ts';
import { MAX_DIAGRAM_LENGTH, mermaidSteps } from './mermaid.ts';
import styles from './story-export.module.css';
import { storyExportText } from './text.ts';

const text = storyExportText.mermaid;

/** Shows the steps as Mermaid code, to copy or download. */
export function MermaidDialog({ onClose }: { readonly onClose: () => void }) {
  const [diagram] = useAsyncResult(fetchStepsDiagram);
  const { code, problem } = diagram ?? NO_DIAGRAM;
  const textAreaRef = useRef<HTMLTextAreaElement>(null);
  const { copyStatus, copiedText, copy } = useCopy(textAreaRef);
  const currentCopyStatus = copiedText === code ? copyStatus : 'idle';
  const copyMessage =
    currentCopyStatus === 'blocked' ? manualCopyHint(isMac()) : currentCopyStatus === 'copied' ? text.copied : '';
  const save = () =>
    saveFile(new Blob([code], { type: 'text/vnd.mermaid' }), exportFileName(useStore.getState(), 'mmd', 'steps'));
  return (
    <Dialog title={text.title} closeLabel={dialogText.close} onClose={onClose}>
      <p>{text.intro}</p>
      <textarea
        ref={textAreaRef}
        className={styles.code}
        aria-label={text.code}
        readOnly
        rows={9}
        wrap="off"
        value={code}
      />
      <div className={styles.buttons}>
        <Button unavailable={code === ''} onClick={save}>
          {text.save}
        </Button>
        <Button variant="primary" unavailable={code === ''} onClick={() => void copy(code)}>
          {text.copy}
        </Button>
        <ExportStatus progress={null} message={problem || copyMessage} hasFailed={problem !== ''} />
      </div>
    </Dialog>
  );
}

const NO_DIAGRAM = { code: '', problem: '' };

function warningOf({ run, network }: State): string {
  const readModes = run!.commands.flatMap(({ name, args }) =>
    name !== 'read' ? [] : args.mode === 'usual' ? network.defaultReadMode : args.mode,
  );
  return [disabledRulesSummary(rulesEverDisabled(run!)), ...unsafeReadWarnings(readModes)].filter(Boolean).join(' · ');
}

async function fetchStepsDiagram() {
  const state = useStore.getState();
  const captions = getScenarioStepsOnBranch(state);
  const breaks = captions.map(({ moment }) => moment.events);
  const { rows = null, serverCount = 0 } = (await actions.fetchExportData({ type: 'getStoryRows', breaks })) ?? {};
  if (!rows?.length) return { code: '', problem: text.noSteps };
  const frame = { title: runTitle(state), warning: warningOf(state) };
  const code = mermaidSteps(rows, captions, { ...frame, serverCount });
  return code.length > MAX_DIAGRAM_LENGTH
    ? { code: '', problem: text.tooLong(MAX_DIAGRAM_LENGTH) }
    : { code, problem: '' };
}
