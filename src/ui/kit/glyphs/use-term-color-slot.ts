import { createContext, useContext } from 'react';
import { distinctTermColorSlot } from '../term-colors.ts';

/** The terms whose colors later terms avoid. Only a slide's picture has any, because it draws no rims around terms. */
export const LastingTermsContext = createContext<readonly number[]>([]);

export const useTermColorSlot = (term: number): number => distinctTermColorSlot(term, useContext(LastingTermsContext));
