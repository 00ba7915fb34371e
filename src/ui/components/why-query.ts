import type { ExplanationQuery, Selection } from '../store/index.ts';

/** What Why? asks about a selection; null where it has no story of its own. */
export function whyQueryFor(selection: Selection): ExplanationQuery | null {
  switch (selection.kind) {
    case 'none':
    case 'link':
      return null;
    case 'client':
      return { about: 'client', client: selection.client };
    case 'server':
      return { about: 'role', server: selection.server };
    case 'message':
      return { about: 'message', message: selection.message };
    case 'entry': {
      const { server, index, term } = selection;
      return { about: 'entry', server, index, term };
    }
    case 'event':
      return { about: 'event', event: selection.event };
  }
}
