import { useEffect } from 'react';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { Button } from '../../../kit/controls/index.ts';
import { ButtonRow } from '../../../kit/controls/ToggleGroup.tsx';
import type { Box } from '../../../geometry/plane.ts';
import { formatPerMille } from '../../../../narration/index.ts';
import { actions, type State, useStore } from '../../../store/index.ts';
import styles from '../Stage.module.css';
import { stageText } from '../text.ts';

const POINTER_TOOLS = ['select', 'partition', 'cut'] as const;

type Tool = State['pointerTool'];

interface StageToolbarProps {
  /** The current tool's instructions or an error message. It replaces the network summary. */
  readonly note: string;
}

/** The toolbar of the cluster view: pointer tools, client operations and a summary of the network settings. */
export function StageToolbar({ note }: StageToolbarProps) {
  const {
    pointerTool: currentTool,
    network,
    isManualClock,
  } = useStoreFields('pointerTool', 'network', 'isManualClock');
  const { latency, jitter, loss } = network.settings;
  const milliseconds = (micros: number) => Math.round(micros / 100) / 10;
  const delay = stageText.delayRange(milliseconds(latency), milliseconds(latency + jitter));
  const lossText = formatPerMille(loss);
  const toolButton = (tool: Tool) => (
    <button key={tool} type="button" aria-pressed={tool === currentTool} onClick={() => actions.setPointerTool(tool)}>
      {stageText.tool[tool]}
    </button>
  );
  return (
    <>
      <ButtonRow label={stageText.tools} className={styles.tools}>
        {POINTER_TOOLS.map(toolButton)}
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
            className={styles.networkSummary}
            aria-label={stageText.networkName(delay, lossText)}
            onClick={() => actions.openPanel('network')}
          >
            {isManualClock ? stageText.manualLoss : stageText.network(delay, lossText)}
          </button>
        )}
      </ButtonRow>
      <p role="status" className={styles.instructions}>
        {note}
      </p>
    </>
  );
}

/** Toggles the Partition tool on a phone, where there is no room for the full toolbar. */
export function PartitionButton({ box }: { readonly box: Box }) {
  const isActive = useStore(({ pointerTool }) => pointerTool === 'partition');
  // Reset the Cut tool if it was chosen in a wider window, because there is no button for it here.
  useEffect(() => {
    if (useStore.getState().pointerTool === 'cut') actions.setPointerTool('select');
  }, []);
  return (
    <Button
      data-control=""
      className={styles.button}
      style={{ left: box.left, top: box.top, width: box.right - box.left, height: box.bottom - box.top }}
      aria-pressed={isActive}
      onClick={() => actions.setPointerTool(isActive ? 'select' : 'partition')}
    >
      {stageText.tool.partition}
    </Button>
  );
}
