import { useRef, useState } from 'react';
import { Button, cx, IconButton, icons, ToggleGroup } from '../../kit/controls/index.ts';
import { startTour } from '../../components/tour/first-visit.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import settings from './Settings.module.css';
import styles from '../../components/headline/Headline.module.css';
import { headlineBarText } from './text.ts';
import { SpaceTimeToolbar } from '../spacetime/SpaceTimeToolbar.tsx';

const PANEL = 'settings-panel';

/** What the page offers, in the order of the panel; `only`: of the windows in which the panel has it. */
const offers = {
  search: { act: () => actions.openDialog('search'), only: styles.below },
  scenarios: { act: () => actions.setPage('library'), only: '' },
  lessons: { act: () => actions.setPage('lessons'), only: '' },
  share: { act: () => actions.openDialog('share'), only: styles.below },
  present: { act: actions.present, only: styles.below },
  newRun: { act: () => actions.openDialog('newRun'), only: styles.narrow },
  setLogs: { act: () => actions.setPage('logEditor'), only: styles.narrow },
  ask: { act: () => actions.openModelChecker(), only: styles.narrow },
  sameSeed: { act: actions.sameSeedAgain, only: styles.narrow },
  newSeed: { act: actions.newSeed, only: styles.narrow },
  keys: { act: () => actions.openDialog('keys'), only: '' },
};
type Name = keyof typeof offers;

/** What the page itself offers. Where there is no room for all of it, the rest lies in a panel. */
export function Navigation() {
  const panel = useRef<HTMLDivElement>(null);
  const [asked, setAsked] = useState(false);
  const spaceTime = useStore((state) => state.dock === 'spaceTime');
  const choose = (name: Name) => {
    panel.current?.hidePopover();
    offers[name].act();
  };
  return (
    <nav className={styles.navigation} aria-label={headlineBarText.navigation}>
      <IconButton
        label={headlineBarText.search}
        tip={headlineBarText.searchTip}
        look="headline"
        className={styles.beside}
        onClick={offers.search.act}
      >
        <icons.Search />
      </IconButton>
      {!spaceTime && (
        <>
          <Offer name="scenarios" className={styles.roomy} />
          <Offer name="lessons" className={styles.roomy} />
          <Button look="headline" className={styles.roomy} aria-label={headlineBarText.keys} onClick={offers.keys.act}>
            {headlineBarText.keysShort}
          </Button>
        </>
      )}
      <Button look="headline" popoverTarget={PANEL}>
        <span className={styles.roomy}>{headlineBarText.view}</span>
        <span className={styles.folded}>
          <icons.More />
          <span className="visually-hidden">{headlineBarText.menu}</span>
        </span>
      </Button>
      <Offer name="share" className={styles.beside} />
      <Offer name="present" className={styles.beside} />
      {spaceTime ? (
        <span className={styles.diagramTools}>
          <SpaceTimeToolbar headline />
        </span>
      ) : (
        <Offer name="newRun" className={cx(styles.wide, styles.strong)} />
      )}
      <div
        ref={panel}
        id={PANEL}
        popover="auto"
        role="group"
        aria-label={headlineBarText.view}
        className={settings.panel}
        onBeforeToggle={() => setAsked(true)}
      >
        <div className={cx(settings.runs, styles.folded)}>
          {(Object.keys(offers) as Name[]).map((name) => (
            <Button key={name} className={offers[name].only} onClick={() => choose(name)}>
              {headlineBarText[name]}
            </Button>
          ))}
        </div>
        {asked && <Settings panel={PANEL} />}
      </div>
    </nav>
  );
}

function Offer({ name, className }: { readonly name: Name; readonly className: string | undefined }) {
  return (
    <Button look="headline" className={className} onClick={offers[name].act}>
      {headlineBarText[name]}
    </Button>
  );
}

const selectTheme = (state: State) => state.theme;
const selectReducedMotion = (state: State) => state.reducedMotion;

/** How the page looks and speaks on this device. `panel`: the id of the panel that it stands in. */
function Settings({ panel }: { readonly panel: string }) {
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
        value={useStore((state) => state.verbosity)}
        onChange={actions.setVerbosity}
      />
      {/* Small windows have no side to put a panel at. */}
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
        on={useStore((state) => state.singleKeys)}
        onChange={actions.setSingleKeys}
      />
      <Button className={settings.tour} popoverTarget={panel} popoverTargetAction="hide" onClick={startTour}>
        {headlineBarText.tour}
      </Button>
      {/* The single-file build has no manual next to it. */}
      {!import.meta.env['VITE_SINGLE'] && (
        <a className={settings.manual} href="manual/index.html" target="_blank">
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
    <div className={settings.choice}>
      <p aria-hidden="true">{props.label}</p>
      <ToggleGroup label={props.label} choices={choices} value={props.value} onChange={props.onChange} />
    </div>
  );
}

function Switch(props: { readonly label: string; readonly on: boolean; readonly onChange: (on: boolean) => void }) {
  return (
    <label className={settings.switch}>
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
