/** @module-tag slow */
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { press } from '../../testing/input.ts';
import { button, dialog, queryButton } from '../../testing/playground.ts';
import { renderApp, user } from '../../testing/render-app.tsx';

async function shareEmbed(link: string): Promise<void> {
  await renderApp(link, { reducedMotion: true });
  await press('s');
  await user.click(button(/^Embed/, dialog()));
}

async function copyMarkdownUrl(): Promise<string> {
  await user.click(button('Copy Markdown link'));
  return /\]\((.*)\)$/.exec(await navigator.clipboard.readText())![1]!;
}

test('Embed leaves the Link row’s text unchanged, and its Markdown link opens the slides of the preview', async () => {
  await shareEmbed('#steps/elect%20S1/write');
  expect(button(/^Link/, dialog())).toHaveTextContent('Opens at this moment.');
  expect(await copyMarkdownUrl()).toContain('?embed&view=slides#');
  await user.selectOptions(within(dialog()).getByRole('combobox'), 'moment');
  expect(await copyMarkdownUrl()).not.toContain('?embed');
});

test.each([
  ['select=S1', true],
  ['view=space-time', false],
])('an embed of a story’s moment with %s has slides, like its preview: %s', async (parameter, hasSlides) => {
  await shareEmbed(`#figure-8?${parameter}`);
  await user.selectOptions(within(dialog()).getByRole('combobox'), 'moment');
  expect(queryButton('Next', dialog()) !== null).toBe(hasSlides);
  await renderApp(`?embed${new URL(await copyMarkdownUrl()).hash}`, { emptyStorage: true });
  expect(screen.queryByRole('navigation', { name: 'Slides' }) !== null).toBe(hasSlides);
});
