import { memo, type ReactNode, useState } from 'react';
import { BarButton } from '../../../components/commands/BarButton.tsx';
import { selectOffersActions } from '../../../components/commands/command-state.ts';
import { HealButton } from '../../../components/commands/HealButton.tsx';
import { MainActions, ToolButton } from '../../../components/commands/MainActions.tsx';
import { mainActionText } from '../../../components/commands/text.ts';
import { ToolPrompt } from '../../../components/commands/ToolPrompt.tsx';
import { UndoButton } from '../../../components/commands/UndoButton.tsx';
import type { ActionMenuItem } from '../../../components/ui-actions/menu-item.ts';
import { NO_SERVER } from '../../../geometry/server-ids.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { Button, icons } from '../../../kit/controls/index.ts';
import { LazyMenu } from '../../../kit/controls/lazy-popups.ts';
import type { ViewportPoint } from '../../../kit/controls/use-point-anchor.ts';
import { actions, useStore } from '../../../store/index.ts';
import type { ToolbarForm } from '../layout/cluster-layout.ts';
import { clusterText } from '../text.ts';
import styles from './ClusterToolbar.module.css';

interface ClusterToolbarProps {
  readonly form: ToolbarForm;
  /** The width of the cluster view, in pixels. */
  readonly width: number;
}

/** In a narrower view, each icon is above its label. */
const MIN_WIDTH_FOR_WIDE_BUTTONS = 590;

/** The actions of the cluster view, or the prompt of the active tool, and a note while viewing as one server. */
export const ClusterToolbar = memo(function ClusterToolbar({ form, width }: ClusterToolbarProps) {
  const { pointerTool, viewpointServer, isWelcomeOpen } = useStoreFields(
    'pointerTool',
    'viewpointServer',
    'isWelcomeOpen',
  );
  // Undo appears with the first action. It stays after that action is undone, because it may have the focus.
  const hasActed = useStore(({ undoLabel, redoLabel }) => undoLabel + redoLabel !== '');
  const hasActions = useStore(selectOffersActions) && form !== 'none';
  return (
    <>
      {hasActions && (
        <div
          role="group"
          aria-label={clusterText.toolbar}
          className={styles.toolbar}
          data-form={form}
          data-stacked={form === 'column' || (form === 'row' && width < MIN_WIDTH_FOR_WIDE_BUTTONS) || undefined}
          data-control=""
        >
          {pointerTool !== 'select' ? (
            <ToolPrompt tool={pointerTool} canDraw />
          ) : form === 'menu' ? (
            <MoreButton replacesToolbar />
          ) : isWelcomeOpen ? (
            <MainActions />
          ) : form === 'column' ? (
            <>
              <MainActions />
              <MoreButton replacesToolbar />
            </>
          ) : (
            <>
              <MainActions />
              <ToolButton tool="partition" />
              <MoreButton replacesToolbar={false} />
              <HealButton />
              {hasActed && <UndoButton />}
            </>
          )}
        </div>
      )}
      {viewpointServer !== NO_SERVER && pointerTool === 'select' && (
        <div className={styles.perspective} data-control="">
          <b>{clusterText.viewingAs(viewpointServer)}</b>
          <Button onClick={() => actions.setViewpointServer(NO_SERVER)}>{clusterText.showEverything}</Button>
        </div>
      )}
    </>
  );
});

function MoreButton({ replacesToolbar }: { readonly replacesToolbar: boolean }): ReactNode {
  const [menu, setMenu] = useState<{ readonly at: ViewportPoint; readonly items: readonly ActionMenuItem[] }>();
  const close = () => setMenu(undefined);
  const open = async (button: HTMLElement) => {
    const { left: x, top, bottom } = button.getBoundingClientRect();
    const { moreMenuItems } = await import('./more-menu.ts');
    setMenu({
      at: replacesToolbar ? { x, y: bottom + 4 } : { x, y: top - 4, opensUpward: true },
      items: moreMenuItems(useStore.getState(), replacesToolbar),
    });
  };
  return (
    <>
      <BarButton
        Icon={icons.Dots}
        aria-haspopup="menu"
        aria-expanded={menu !== undefined}
        onClick={({ currentTarget }) => void open(currentTarget)}
      >
        {mainActionText.more}
      </BarButton>
      {menu && (
        <LazyMenu
          label={mainActionText.more}
          items={menu.items}
          position={menu.at}
          onChoose={(id) => {
            close();
            menu.items.find((item) => item.id === id)!.onSelect();
          }}
          onClose={close}
        />
      )}
    </>
  );
}
