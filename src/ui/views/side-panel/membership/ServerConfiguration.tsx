import { selectHasMembershipChanged } from '../../../components/quorum/configuration-names.ts';
import { Button } from '../../../kit/controls/index.ts';
import { configurationText, plainText, whyQuestionText } from '../../../../narration/index.ts';
import type { ExplanationQuery } from '../../../../history/explain/types.ts';
import { actions, type ServerState, type State, useStore } from '../../../store/index.ts';
import { FieldRow, FieldList, PanelSection } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import styles from '../shared/parts.module.css';

const labels = {
  title: 'Members',
  note: 'What it believes may differ from what others do.',
  goesBy: 'goes by',
  nobody: 'nobody yet: its log names no members',
  since: (members: string, index: number) => (index === 0 ? members : `${members}, since entry ${index}`),
  others: 'others',
  other: (ids: readonly number[], members: string) => `${sidePanelText.servers(ids)}: ${members}`,
  place: 'its place',
  places: {
    voter: 'voter',
    learner: 'learner, does not count',
    outgoing: 'old member, counts until the new ones decide alone',
    removed: 'no member any more',
    leads: 'no member any more, leads until that is committed',
    new: 'no member yet',
  },
} as const;

/** MC-2: whom a server takes for the members, whom others do, and whether it counts; nothing where they never change. */
export function ServerConfiguration({ server }: { readonly server: ServerState }) {
  const members = useStore((state) => state.members);
  const changes = useStore(selectHasMembershipChanged);
  const own = members.goesBy[server.id] ?? -1;
  const known = members.known[own];
  if (!changes || known === undefined) return null;
  const { index, configuration } = known;
  const isNew = configuration.voters.length === 0;
  const others = othersIn(members, own);
  return (
    <PanelSection title={labels.title} note={labels.note}>
      <FieldList>
        <FieldRow name={labels.goesBy}>
          {isNew ? labels.nobody : labels.since(configurationText(configuration), index)}
        </FieldRow>
        {others.length > 0 && (
          <FieldRow name={labels.others}>
            {others.map((other) => (
              <div key={other}>{other}</div>
            ))}
          </FieldRow>
        )}
        <FieldRow name={labels.place}>{labels.places[placeOf(server, isNew)]}</FieldRow>
      </FieldList>
      <div className={styles.commands}>
        {(server.standing === 'learner' || server.standing === 'none') && <Ask about="voter" server={server.id} />}
        {others.length > 0 && <Ask about="members" server={server.id} />}
      </div>
    </PanelSection>
  );
}

/** The answer stands in Why?. */
function Ask(question: Extract<ExplanationQuery, { about: 'voter' | 'members' }>) {
  return <Button onClick={() => actions.askWhy({ ...question })}>{plainText(whyQuestionText(question))}</Button>;
}

/** Where the newest leader has it. */
function placeOf({ role, standing }: ServerState, isNew: boolean): keyof typeof labels.places {
  if (standing !== 'none') return standing ?? 'voter';
  if (role === 'leader') return 'leads';
  return isNew ? 'new' : 'removed';
}

/** What other servers go by, where that is something else: "S4 and S5: S1–3". */
function othersIn({ goesBy, known }: State['members'], own: number): readonly string[] {
  const ownText = configurationText(known[own]!.configuration);
  return known.flatMap(({ configuration }, place) => {
    const ids = goesBy.flatMap((one, id) => (id > 0 && one === place ? [id] : []));
    const text = configurationText(configuration);
    return ids.length === 0 || configuration.voters.length === 0 || text === ownText ? [] : [labels.other(ids, text)];
  });
}
