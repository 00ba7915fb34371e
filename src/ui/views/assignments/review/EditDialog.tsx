import { type FormEvent, type ReactNode, useId, useState } from 'react';
import { assignmentId, readAssignment, writeAssignment } from '../../../../formats/assignment/file.ts';
import type { Assignment } from '../../../../formats/assignment/types.ts';
import { parseJson } from '../../../../formats/scenario/file/json-parser.ts';
import { printJson } from '../../../../formats/scenario/file/json-printer.ts';
import { ConfirmDialog } from '../../../components/confirm-dialog/ConfirmDialog.tsx';
import { Button, Dialog } from '../../../kit/controls/index.ts';
import { saveAssignment, type SavedAssignment } from '../../../store/assignments/index.ts';
import { type AssignmentHeader, HeaderFields } from '../shared/HeaderFields.tsx';
import layout from '../shared/layout.module.css';
import { QuestionList } from '../shared/QuestionList.tsx';
import { Remark } from '../shared/Remark.tsx';

/** Edits an assignment's header (its title and instructions) and, if the assignment is a quiz, its questions. */
export function EditDialog(props: { readonly saved: SavedAssignment; readonly onClose: () => void }): ReactNode {
  const { saved, onClose } = props;
  const { title, instructions } = saved.assignment;
  const formId = useId();
  const [header, setHeader] = useState<AssignmentHeader>({ title, instructions });
  const [edited, setEdited] = useState(saved.assignment);
  const [problem, setProblem] = useState('');
  const [isConfirmingDiscard, setIsConfirmingDiscard] = useState(false);
  const hasEditedQuestions = writeAssignment(edited) !== writeAssignment(saved.assignment);
  const save = (event: FormEvent) => {
    event.preventDefault();
    const parsed = readAssignment(writeWithHeader(edited, { ...header, title: header.title.trim() || title }));
    if (!parsed.ok) return setProblem(parsed.problems[0]!.problem);
    saveAssignment({ ...saved, assignment: parsed.assignment });
    onClose();
  };
  if (isConfirmingDiscard)
    return (
      <ConfirmDialog
        action="Discard changes"
        question="Your changes to the questions are not saved. Discard them?"
        onConfirm={onClose}
        onClose={() => setIsConfirmingDiscard(false)}
      />
    );
  return (
    <Dialog
      title="Edit the assignment"
      closeLabel="Close"
      onClose={hasEditedQuestions ? () => setIsConfirmingDiscard(true) : onClose}
    >
      <div className={layout.stack}>
        <form id={formId} className={layout.stack} onSubmit={save}>
          <HeaderFields
            header={header}
            defaultTitle={title}
            onChange={(changes) => setHeader({ ...header, ...changes })}
          />
        </form>
        {edited.kind === 'quiz' && (
          <QuestionList
            questions={edited.questions}
            onChange={(questions) => {
              setEdited({ ...edited, questions });
              setProblem('');
            }}
          />
        )}
        <div role="status">
          {assignmentId(edited) !== assignmentId(saved.assignment) ? (
            <Remark tone="warning">
              You have changed what students are asked. Hand out the new link, because submissions from the old link can
              no longer be graded. Existing grades don’t change.
            </Remark>
          ) : hasEditedQuestions ? (
            <Remark tone="warning">
              Submissions from a link that you have already handed out still count. Grade them again to update their
              scores.
            </Remark>
          ) : (
            <p className={layout.hint}>
              A new title or new instructions change the link for students. A link that you have already handed out
              keeps its old text, and its submissions still count.
            </p>
          )}
        </div>
        {problem !== '' && <Remark tone="problem">{problem}</Remark>}
        <div className={layout.row}>
          <Button variant="primary" type="submit" form={formId}>
            Save
          </Button>
        </div>
      </div>
    </Dialog>
  );
}

function writeWithHeader(assignment: Assignment, header: AssignmentHeader): string {
  if (assignment.kind !== 'run') return writeAssignment({ ...assignment, ...header });
  // A 'run' assignment is a scenario file, so its JSON is edited directly. Writing it from the parsed scenario would
  // change which options the file states, and therefore how submissions are graded.
  const file = parseJson(assignment.text);
  return printJson({ ...(file.ok && (file.value as object)), title: header.title, goal: header.instructions });
}
