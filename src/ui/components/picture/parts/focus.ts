import type { Focus } from '../../../../formats/focus.ts';
import type { ServerId } from '../../../../raft/core/types.ts';

export const isServerInFocus = ({ servers }: Focus, server: ServerId): boolean => servers?.includes(server) ?? true;
