import { useRef, useState } from 'react';
import { Button, cx, IconButton, icons, ToggleGroup } from '../../kit/controls/index.ts';
import { startTour } from '../../components/tour/first-visit.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import settingsStyles from './Settings.module.css';
import styles from '../../components/headline/Headline.module.css';
import { headlineBarText } from './text.ts';
import { SpaceTimeToolbar } from '../spacetime/SpaceTimeToolbar.tsx';

const PANEL_ID = 'settings-panel';

/**
 * The navigation items, in menu order. `menuClass` limits an item to the window sizes at which the menu shows it. In
 * the style sheet, `beside` and `roomy` show a button in the bar when there is room, and `below` and `folded` show it
 * in the menu otherwise.
 */
const navigationItems = {
  search: { onSelect: () => actions.openDialog('search'), menuClass: styles.below },
  scenarios: { onSelect: () => actions.setPage('library'), menuClass: '' },
  lessons: { onSelect: () => actions.setPage('lessons'), menuClass: '' },
  share: { onSelect: () => actions.openDialog('share'), menuClass: styles.below },
  present: { onSelect: actions.startPresentation, menuClass: styles.below },
  // `narrow` shows an element only in windows under 900 px wide, and `wide` only in the others.
  newRun: { onSelect: () => actions.openDialog('newRun'), menuClass: styles.narrow },
  logEditor: { onSelect: () => actions.setPage('logEditor'), menuClass: styles.narrow },
  modelChecker: { onSelect: () => actions.openModelChecker(), menuClass: styles.narrow },
  sameSeed: { onSelect: actions.restartWithSameSeed, menuClass: styles.narrow },
  newSeed: { onSelect: actions.restartWithNewSeed, menuClass: styles.narrow },
  keys: { onSelect: () => actions.openDialog('shortcuts'), menuClass: '' },
};
type ItemName = keyof typeof navigationItems;

/** The main navigation. Items that don't fit in the bar are in a popover menu, along with the settings. */
export function Navigation() {
  const panel = useRef<HTMLDivElement>(null);
  const [hasOpened, setHasOpened] = useState(false);
  const showsSpaceTime = useStore((state) => state.historyView === 'spaceTime');
  const choose = (name: ItemName) => {
    panel.current?.hidePopover();
    navigationItems[name].onSelect();
  };
  return (
    <nav className={styles.navigation} aria-label={headlineBarText.navigation}>
      <IconButton
        label={headlineBarText.search}
        tooltip={headlineBarText.searchTip}
        variant="headline"
        className={styles.beside}
        onClick={navigationItems.search.onSelect}
      >
        <icons.Search />
      </IconButton>
      {!showsSpaceTime && (
        <>
          <NavigationButton name="scenarios" className={styles.roomy} />
          <NavigationButton name="lessons" className={styles.roomy} />
          <Button
            variant="headline"
            className={styles.roomy}
            aria-label={headlineBarText.keys}
            onClick={navigationItems.keys.onSelect}
          >
            {headlineBarText.keysShort}
          </Button>
        </>
      )}
      <Button variant="headline" popoverTarget={PANEL_ID}>
        <span className={styles.roomy}>{headlineBarText.view}</span>
        <span className={styles.folded}>
          <icons.Hamburger />
          <span className="visually-hidden">{headlineBarText.menu}</span>
        </span>
      </Button>
      <NavigationButton name="share" className={styles.beside} />
      <NavigationButton name="present" className={styles.beside} />
      {showsSpaceTime ? (
        <span className={styles.diagramTools}>
          <SpaceTimeToolbar isInHeadline />
        </span>
      ) : (
        <NavigationButton name="newRun" className={cx(styles.wide, styles.strong)} />
      )}
      <div
        ref={panel}
        id={PANEL_ID}
        popover="auto"
        role="group"
        aria-label={headlineBarText.view}
        className={settingsStyles.panel}
        onBeforeToggle={() => setHasOpened(true)}
      >
        <div className={cx(settingsStyles.runs, styles.folded)}>
          {(Object.keys(navigationItems) as ItemName[]).map((name) => (
            <Button key={name} className={navigationItems[name].menuClass} onClick={() => choose(name)}>
              {headlineBarText[name]}
            </Button>
          ))}
        </div>
        {hasOpened && <Settings popoverId={PANEL_ID} />}
      </div>
    </nav>
  );
}

function NavigationButton({ name, className }: { readonly name: ItemName; readonly className: string | undefined }) {
  return (
    <Button variant="headline" className={className} onClick={navigationItems[name].onSelect}>
      {headlineBarText[name]}
    </Button>
  );
}

const selectTheme = (state: State) => state.theme;
const selectReducedMotion = (state: State) => state.reducedMotion;

/** The appearance and accessibility settings for this device. */
function Settings({ popoverId }: { readonly popoverId: string }) {
  return (
    <>
      <Choice
        label={headlineBarText.theme}
        options={headlineBarText.themes}
        value={useStore(selectTheme)}
        onChange={actions.setTheme}
      />
      <Choice
        label={headlineBarText.narration}
        options={headlineBarText.verbosities}
        value={useStore((state) => state.announcementLevel)}
        onChange={actions.setAnnouncementLevel}
      />
      {/* Narrow layouts have no side panel. */}
      <div className={styles.wide}>
        <Switch
          label={headlineBarText.sidePanel}
          on={useStore((state) => state.panelOpen)}
          onChange={actions.setPanelOpen}
        />
      </div>
      <Switch
        label={headlineBarText.reducedMotion}
        on={useStore(selectReducedMotion)}
        onChange={actions.setReducedMotion}
      />
      <Switch
        label={headlineBarText.singleKeys}
        on={useStore((state) => state.characterShortcutsEnabled)}
        onChange={actions.setCharacterShortcutsEnabled}
      />
      <Button className={settingsStyles.tour} popoverTarget={popoverId} popoverTargetAction="hide" onClick={startTour}>
        {headlineBarText.tour}
      </Button>
      {/* The single-file build has no manual next to it. */}
      {!import.meta.env['VITE_SINGLE'] && (
        <a className={settingsStyles.manual} href="manual/index.html" target="_blank">
          {headlineBarText.manual}
        </a>
      )}
    </>
  );
}

function Choice<Value extends string>(props: {
  readonly label: string;
  readonly options: Readonly<Record<Value, string>>;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}) {
  const choices = (Object.keys(props.options) as Value[]).map((value) => ({ value, label: props.options[value] }));
  return (
    <div className={settingsStyles.choice}>
      <p aria-hidden="true">{props.label}</p>
      <ToggleGroup label={props.label} choices={choices} value={props.value} onChange={props.onChange} />
    </div>
  );
}

function Switch(props: { readonly label: string; readonly on: boolean; readonly onChange: (on: boolean) => void }) {
  return (
    <label className={settingsStyles.switch}>
      <input
        type="checkbox"
        role="switch"
        checked={props.on}
        onChange={(event) => props.onChange(event.currentTarget.checked)}
      />
      {props.label}
    </label>
  );
}
