/** Adds to a sequence figure what no single event says: a lease from the set-up, and entries that are not on disk yet. */
import { entryAt, lastIndex } from '#raft/core/log.ts';
import { lastSavedIndex } from '#sim/analysis/saved-index.ts';
import { leaseEndOf } from '#sim/engine/lease.ts';
import { NO_EVENT } from '#sim/state/types.ts';
import { createWorld } from '#sim/world-factory.ts';
import { unsavedText } from '../../still/notes.ts';
import { sameLog } from '../events/cells.ts';
import type { DraftRow } from './draft-rows.ts';
import type { Caption } from '../emphasis/mentions.ts';
import { advanced } from '../events/replay.ts';
import type { RowSource } from './sheet.ts';

export function tagStartingLeases([first]: readonly DraftRow[], { replay, mentions }: RowSource): void {
  if (first?.firstEvent !== NO_EVENT || !mentions.asksFor('lease')) return;
  const world = advanced(createWorld(replay.start.run), replay.startEnd);
  for (const node of world.nodes)
    if (node.server.volatile.role.name === 'leader' && (leaseEndOf(world, node) ?? 0) > world.now)
      first.marks.get(node.id)?.tags.set('lease', 'holds a lease');
}

/** Only a write that is still pending at a caption gets a note, at the section's last picture of that log. */
export function noteUnsavedEntries(
  rows: readonly DraftRow[],
  captions: readonly Caption[],
  { replay, mentions }: RowSource,
): void {
  if (replay.start.settings.diskLatency === 0 && replay.end.settings.diskLatency === 0) return;
  let world = createWorld(replay.start.run);
  for (const [section, { end }] of captions.entries()) {
    world = advanced(world, end);
    for (const { id, server, durable } of world.nodes) {
      const { log } = server.persistent;
      const last = entryAt(log, lastIndex(log));
      const firstUnsaved = lastSavedIndex(log, durable.log) + 1;
      if (last === undefined || last.index < firstUnsaved || mentions.isQuiet(last)) continue;
      const mark = rows.findLast((row) => row.section === section && row.marks.get(id)?.log)?.marks.get(id);
      if (mark && sameLog(mark.log!, log)) mark.notes.push(['disk', unsavedText(firstUnsaved, last.index)]);
    }
  }
}
