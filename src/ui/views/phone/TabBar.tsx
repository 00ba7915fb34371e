import { useStoreFields } from '../../hooks/use-store-fields.ts';
import { actions, type State } from '../../store/index.ts';
import styles from './phone.module.css';
import { phoneText } from './text.ts';

type View = State['phoneView'];
const VIEWS = Object.keys(phoneText.tabs) as View[];

/** The tabs that switch between the full-screen views on a phone. */
export function TabBar() {
  const { phoneView } = useStoreFields('phoneView');
  return (
    <nav className={styles.tabs} aria-label={phoneText.views}>
      {VIEWS.map((id) => (
        <button
          key={id}
          type="button"
          aria-current={id === phoneView ? 'page' : undefined}
          onClick={() => openView(id)}
        >
          {phoneText.tabs[id]}
        </button>
      ))}
    </nav>
  );
}

/** The Events and More views both show the side panel, so they also select one of its tabs. */
function openView(view: View): void {
  actions.setPhoneView(view);
  if (view === 'events') actions.openPanel('events');
  if (view === 'more') actions.openPanel('details');
}
