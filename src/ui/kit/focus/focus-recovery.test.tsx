import { screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { isFocusLost, trackLastFocus } from './focus-recovery.ts';

let stopTracking: () => void;
const button = (name: string): HTMLButtonElement => screen.getByRole('button', { name });
const waitForRecovery = (): Promise<unknown> => vi.advanceTimersByTimeAsync(100);

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  document.body.innerHTML = `
    <main><button>Other</button><section aria-label="Results"><p><button>Delete</button></p></section></main>
    <div role="menu"><button>Item</button></div>`;
  stopTracking = trackLastFocus(() => null);
  button('Delete').focus();
});

afterEach(() => {
  stopTracking();
  document.body.innerHTML = '';
  vi.useRealTimers();
});

test('the nearest container that is left holds the focus of a removed control, until the focus moves on', async () => {
  button('Delete').parentElement!.remove();
  await waitForRecovery();
  const results = screen.getByRole('region');
  expect([document.activeElement, isFocusLost()]).toEqual([results, true]);
  button('Other').focus();
  expect([results.getAttributeNames(), isFocusLost()]).toEqual([['aria-label'], false]);
});

test('a control that had the focus before the tracking began passes it on too', async () => {
  stopTracking();
  button('Other').focus();
  stopTracking = trackLastFocus(() => null);
  button('Other').remove();
  await waitForRecovery();
  expect(screen.getByRole('main')).toHaveFocus();
});

test('a control whose region moves keeps the focus, unless it had given it up', async () => {
  const moveRegion = (): Promise<unknown> => {
    const region = screen.getByRole('region');
    region.remove();
    screen.getByRole('main').prepend(region);
    return waitForRecovery();
  };
  await moveRegion();
  expect(button('Delete')).toHaveFocus();
  button('Delete').blur();
  document.body.click();
  await moveRegion();
  expect(document.body).toHaveFocus();
});

test('a control that becomes disabled passes the focus to its container', async () => {
  button('Delete').disabled = true;
  await waitForRecovery();
  expect(button('Delete').parentElement).toHaveFocus();
});

test('a closed overlay returns the focus to the control that opened it', async () => {
  button('Item').focus();
  screen.getByRole('menu').remove();
  await waitForRecovery();
  expect(button('Delete')).toHaveFocus();
});

test('a focus that was cleared on purpose stays cleared', async () => {
  button('Delete').blur();
  await waitForRecovery();
  expect(document.body).toHaveFocus();
});

test('an embed does not take the focus from the page around it', async () => {
  vi.spyOn(document, 'hasFocus').mockReturnValue(false);
  button('Delete').remove();
  await waitForRecovery();
  expect(document.body).toHaveFocus();
});
