import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { press } from '../../testing/input.ts';
import {
  button,
  clickServer,
  dialog,
  eventCount,
  openCluster,
  queryButton,
  server,
  stage,
  tab,
  transport,
} from '../../testing/playground.ts';
import { user } from '../../testing/render-app.tsx';

test('Tab moves from a selected server to its actions, and Escape moves back', async () => {
  await openCluster();
  await clickServer(3);
  const toolbar = screen.getByRole('toolbar', { name: 'S3' });
  await press('Tab');
  expect(button('Crash, S3', toolbar)).toHaveFocus();
  await press('Enter');
  expect(server(3)).toHaveAccessibleName(/down/);
  expect(button('Restart, S3', toolbar)).toHaveFocus();
  await press('Escape');
  expect(server(3)).toHaveFocus();
  expect(toolbar).toBeVisible();
});

test('a partition has a button on the stage that heals it', async () => {
  await openCluster();
  await press('l', '1', '2', 'Enter');
  expect(stage()).toHaveTextContent('Minority side: 2 of 5');
  await user.click(button('Heal the partition', stage()));
  expect(queryButton('Heal the partition')).toBeNull();
  expect(document.body).not.toHaveTextContent('Minority side: 2 of 5');
});

test('Space and the arrow keys control the run after a click, and the focused control after Tab', async () => {
  await openCluster();
  const scenarios = button('Scenarios');
  await user.click(scenarios);
  await user.click(button('Start paused', dialog()));
  expect(button('Play', transport())).toHaveFocus();
  await press('Space');
  expect(button('Pause', transport())).toBeVisible();
  await press('Space');
  expect(button('Play', transport())).toBeVisible();
  expect(screen.queryByRole('dialog')).toBeNull();

  const expectArrowToStep = async (clicked: HTMLElement) => {
    const before = eventCount();
    await press('ArrowRight');
    expect(eventCount()).toBeGreaterThan(before);
    expect(clicked).toHaveFocus();
  };
  await clickServer(2);
  await expectArrowToStep(server(2));
  await user.click(tab('Rules'));
  await expectArrowToStep(tab('Rules'));
  await press('Space');
  expect(button('Pause', transport())).toBeVisible();
  await press('Space');

  await user.click(scenarios);
  await press('Escape');
  expect(scenarios).toHaveFocus();
  await press('Tab', 'Shift+Tab', 'Space');
  expect(dialog('Scenarios')).toBeVisible();
});
