import { createContext } from 'react';
import type { Scene } from '../../../../workers/simulation/scene/types.ts';

/** In a split view, the scene of the other half. A view reads it to give both halves the same geometry. */
export const OtherHalfContext = createContext<Scene | null>(null);
