/** The store of the Your Raft page. This module loads with the page, and keeps its state while another page is open. */
import { startLogViewerWorker } from '../workers.ts';
import { createYourRaftStore } from './your-raft.ts';

export const { useYourRaft, yourRaftActions, queryLog } = createYourRaftStore(startLogViewerWorker);
