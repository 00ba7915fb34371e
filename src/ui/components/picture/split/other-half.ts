import { createContext } from 'react';
import type { Scene } from '../../../../workers/simulation/scene/types.ts';

/** In a picture of two runs side by side, the data of the other run. A view reads it to give both the same geometry. */
export const OtherHalfContext = createContext<Scene | null>(null);
