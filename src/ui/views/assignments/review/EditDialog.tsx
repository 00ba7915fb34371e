import { type FormEvent, type ReactNode, useState } from 'react';
import { readAssignment, writeAssignment } from '../../../../formats/assignment/file.ts';
import type { Assignment } from '../../../../formats/assignment/types.ts';
import { parseJson } from '../../../../formats/scenario/file/json-parser.ts';
import { printJson } from '../../../../formats/scenario/file/json-printer.ts';
import { Button, Dialog } from '../../../kit/controls/index.ts';
import { saveAssignment, type SavedAssignment } from '../../../store/assignments/index.ts';
import { type Header, HeaderFields } from '../shared/HeaderFields.tsx';
import layout from '../shared/layout.module.css';
import { Remark } from '../shared/Remark.tsx';

/** Corrects the title and the instructions. Changing anything else would invalidate the submissions. */
export function EditDialog(props: { readonly saved: SavedAssignment; readonly onClose: () => void }): ReactNode {
  const { saved, onClose } = props;
  const { title, instructions } = saved.assignment;
  const [header, setHeader] = useState<Header>({ title, instructions });
  const [problem, setProblem] = useState('');
  const save = (event: FormEvent) => {
    event.preventDefault();
    const read = readAssignment(writeWithHeader(saved.assignment, { ...header, title: header.title.trim() || title }));
    if (!read.ok) return setProblem(read.problems[0]!.problem);
    saveAssignment({ ...saved, assignment: read.assignment });
    onClose();
  };
  return (
    <Dialog title="Edit the assignment" closeLabel="Close" onClose={onClose}>
      <form className={layout.stack} onSubmit={save}>
        <HeaderFields
          header={header}
          defaultTitle={title}
          onChange={(changes) => setHeader({ ...header, ...changes })}
        />
        <p className={layout.hint}>
          The link for students changes. A link that you have already handed out keeps its old text, and its submissions
          still count.
        </p>
        {problem !== '' && <Remark tone="problem">{problem}</Remark>}
        <div className={layout.row}>
          <Button variant="primary" type="submit">
            Save
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

function writeWithHeader(assignment: Assignment, header: Header): string {
  if (assignment.kind !== 'run') return writeAssignment({ ...assignment, ...header });
  // Rewriting the parsed scenario would change which options the file states, and therefore how it grades.
  const file = parseJson(assignment.text);
  return printJson({ ...(file.ok && (file.value as object)), title: header.title, goal: header.instructions });
}
