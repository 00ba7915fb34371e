import { useRef } from 'react';
import { Button, icons } from '../../../kit/controls/index.ts';
import { planActions, usePlans } from '../../../store/plans/index.ts';
import { planText } from './text.ts';
import { useMenu } from './use-menu.tsx';

/** Switches between the saved plans, and creates, imports and deletes them. */
export function MyPlansMenu() {
  const { plans, openId, openPlan } = usePlans();
  const fileInput = useRef<HTMLInputElement>(null);
  const disabledReason = plans.has(openId) ? '' : planText.planIsEmpty;
  const { buttonProps, menu } = useMenu(planText.myPlans, [
    ...[...plans].map(([id, plan]) => {
      const title = plan.title || planText.untitled;
      const label = id === openId ? planText.openPlan(title) : title;
      return { label, content: <b>{label}</b>, run: () => planActions.open(id) };
    }),
    { label: planText.newPlan, run: planActions.openNewPlan },
    { label: planText.importFile, run: () => fileInput.current!.click() },
    { label: planText.duplicate, disabledReason, run: () => planActions.addCopy(openPlan) },
    { label: planText.deletePlan, disabledReason, run: planActions.deleteOpenPlan },
  ]);
  return (
    <>
      <Button {...buttonProps}>
        {planText.myPlans}
        <icons.ChevronDown />
      </Button>
      {menu}
      <input
        ref={fileInput}
        type="file"
        accept=".json,application/json,.txt"
        hidden
        aria-label={planText.importFile}
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          if (file) void planActions.importFile(file);
          // Reset the input so that choosing the same file again fires another change event.
          currentTarget.value = '';
        }}
      />
    </>
  );
}
