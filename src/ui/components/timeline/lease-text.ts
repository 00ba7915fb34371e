/** The labels of leases, on the live timeline and in pictures. */
import type { ServerId } from '../../../raft/core/types.ts';

export const leaseName = (server: ServerId): string => `S${server}’s lease`;

export const LEASE_OVERLAP_LABEL = 'The leases overlap';
