/** The dial that the reader has asked for elsewhere: its panel brings it into sight, ready to be typed into. */
import { create } from 'zustand';
import type { DialId } from '../sim/types.ts';
import { actions, catalog } from '../store/index.ts';
import { openClients } from './clientSettings.ts';

export const useAskedDial = create<{ readonly dial: DialId | null }>()(() => ({ dial: null }));

export function openDial(dial: DialId): void {
  useAskedDial.setState({ dial });
  if (catalog.dials.find(({ id }) => id === dial)?.of) openClients();
  else actions.openPanel('network');
}
