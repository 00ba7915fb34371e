import type { PanelTab } from '../../store/index.ts';
import { EventsTab } from './events/Events.tsx';
import { InspectTab } from './inspect/Inspect.tsx';
import { NetworkTab } from './network/Network.tsx';
import { NotesTab } from './notes/Notes.tsx';
import { RulesTab } from './rules/Rules.tsx';
import { SafetyTab } from './safety/Safety.tsx';
import { WhyTab } from './why/Why.tsx';

const PANELS = {
  why: WhyTab,
  events: EventsTab,
  rules: RulesTab,
  inspect: InspectTab,
  safety: SafetyTab,
  network: NetworkTab,
  notes: NotesTab,
} as const;

/** What the chosen tab shows. */
export function ActiveTab({ tab }: { readonly tab: PanelTab }) {
  const Chosen = PANELS[tab];
  return <Chosen />;
}
