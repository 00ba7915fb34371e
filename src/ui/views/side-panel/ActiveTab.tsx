import type { PanelTab } from '../../store/index.ts';
import { EventsTab } from './events/EventsTab.tsx';
import { InspectTab } from './inspect/InspectTab.tsx';
import { NetworkTab } from './network/NetworkTab.tsx';
import { NotesTab } from './notes/NotesTab.tsx';
import { RulesTab } from './rules/RulesTab.tsx';
import { SafetyTab } from './safety/SafetyTab.tsx';
import { WhyTab } from './why/WhyTab.tsx';

const PANELS = {
  why: WhyTab,
  events: EventsTab,
  rules: RulesTab,
  inspect: InspectTab,
  safety: SafetyTab,
  network: NetworkTab,
  notes: NotesTab,
} as const;

/** Renders the contents of the selected tab. */
export function ActiveTab({ tab }: { readonly tab: PanelTab }) {
  const Panel = PANELS[tab];
  return <Panel />;
}
