import { useEffect } from 'react';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { Button } from '../../../kit/controls/index.ts';
import { ButtonRow } from '../../../kit/controls/ToggleGroup.tsx';
import type { Box } from '../../../geometry/plane.ts';
import { formatPerMille } from '../../../../narration/index.ts';
import { actions, type State, useStore } from '../../../store/index.ts';
import styles from '../Stage.module.css';
import { stageText } from '../text.ts';

const DRAWN = ['select', 'partition', 'cut'] as const;

type Tool = State['tool'];

interface StageToolbarProps {
  /** How the chosen tool works, or why nothing came of it: stands in the place of the network's figures. */
  readonly note: string;
}

/** What the pointer does on the stage, a client's write or read, and what the network is like. */
export function StageToolbar({ note }: StageToolbarProps) {
  const { tool: current, network, manual } = useStoreFields('tool', 'network', 'manual');
  const { latency, jitter, loss } = network.dials;
  const milliseconds = (micros: number) => Math.round(micros / 100) / 10;
  const delay = stageText.range(milliseconds(latency), milliseconds(latency + jitter));
  const lost = formatPerMille(loss);
  const toolButton = (tool: Tool) => (
    <button key={tool} type="button" aria-pressed={tool === current} onClick={() => actions.setTool(tool)}>
      {stageText.tool[tool]}
    </button>
  );
  return (
    <>
      <ButtonRow label={stageText.tools} className={styles.tools}>
        {DRAWN.map(toolButton)}
        <button type="button" aria-label={stageText.writeName} onClick={() => actions.openDialog('write')}>
          {stageText.write}
        </button>
        <button type="button" aria-label={stageText.readName} onClick={() => actions.openDialog('read')}>
          {stageText.read}
        </button>
        {toolButton('members')}
        {note === '' && (
          <button
            type="button"
            className={styles.figures}
            aria-label={stageText.networkName(delay, lost)}
            onClick={() => actions.setPanelTab('network')}
          >
            {manual ? stageText.lossIsYours : stageText.network(delay, lost)}
          </button>
        )}
      </ButtonRow>
      <p role="status" className={styles.how}>
        {note}
      </p>
    </>
  );
}

/** The one tool that a phone has on its stage: there is no room for a row. */
export function PartitionButton({ box }: { readonly box: Box }) {
  const isChosen = useStore(({ tool }) => tool === 'partition');
  // One that a wider window had would be chosen unseen.
  useEffect(() => {
    if (useStore.getState().tool === 'cut') actions.setTool('select');
  }, []);
  return (
    <Button
      data-control=""
      className={styles.button}
      style={{ left: box.left, top: box.top, width: box.right - box.left, height: box.bottom - box.top }}
      aria-pressed={isChosen}
      onClick={() => actions.setTool(isChosen ? 'select' : 'partition')}
    >
      {stageText.tool.partition}
    </Button>
  );
}
