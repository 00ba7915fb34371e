import { groups } from 'd3';
import { Button } from '../../design/controls/index.ts';
import { asking, type Shown } from '../../store/asking/index.ts';
import { Heading } from './Heading.tsx';
import { RunActs } from './run/RunActs.tsx';
import { RunPicture } from './run/RunPicture.tsx';
import { words } from './words.ts';
import styles from './Asking.module.css';

/** Two steps ahead, by what would be different; and the shortest way to the one that is chosen. */
export function Prospects({ start, prospects, chosen }: Extract<Shown, { kind: 'next' }>) {
  return (
    <>
      <Heading kicker={words.next} title={words.prospects(prospects.length)}>
        {chosen && <RunActs start={start} run={chosen.run} title={chosen.prospect.differs} />}
      </Heading>
      {chosen && <RunPicture run={chosen.run} isOpen />}
      <div className={styles.groups}>
        {groups(prospects, ({ about }) => about).map(([about, some]) => (
          <div key={about} role="group" aria-label={words.about[about]}>
            <h3>{words.about[about]}</h3>
            {some.map((prospect) => (
              <Button
                key={prospect.differs}
                aria-pressed={prospect === chosen?.prospect}
                onClick={() => void asking.choose(prospect)}
              >
                {prospect.differs}
              </Button>
            ))}
          </div>
        ))}
      </div>
    </>
  );
}
