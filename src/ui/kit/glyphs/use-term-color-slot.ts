import { createContext, useContext } from 'react';
import { distinctTermColorSlot } from '../term-colors.ts';

/** The terms whose colors later terms avoid. Only a step's picture and its text have any, because pictures draw no rims. */
export const LastingTermsContext = createContext<readonly number[]>([]);

export const useTermColorSlot = (term: number): number => distinctTermColorSlot(term, useContext(LastingTermsContext));
