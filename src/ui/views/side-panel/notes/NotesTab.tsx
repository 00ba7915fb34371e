import { Button, cx } from '../../../kit/controls/index.ts';
import { formatClock } from '../../../../narration/index.ts';
import { STORY_LIMITS } from '../../../../formats/scenario/file/limits.ts';
import { actions, useStore } from '../../../store/index.ts';
import { SaveAsScenario } from '../../../components/sharing/SaveAsScenario.tsx';
import { goToStoryStep, useScenarioStory } from '../../../hooks/use-scenario-story.ts';
import { TextButton, PanelNote, TabScrollArea, PanelSection } from '../shared/parts.tsx';
import styles from './NotesTab.module.css';
import { StepForm } from './StepForm.tsx';
import { NoteField } from './NoteField.tsx';
import { notesText } from './text.ts';

/**
 * The Teach tab, where a user adds notes and questions to the run. The step at the current time is open for editing.
 */
export function NotesTab() {
  const scenario = useStore((state) => state.scenario);
  const events = useStore((state) => state.eventCount);
  const clock = formatClock(useStore((state) => state.clock));
  const { steps, stepIndex: currentStepIndex } = useScenarioStory();
  return (
    <TabScrollArea className={styles.notes}>
      <PanelSection title={notesText.title} note={notesText.at(clock)}>
        <div className={styles.row}>
          <Button onClick={() => void actions.addStoryStep('question')}>{notesText.addQuestion}</Button>
          <Button onClick={() => void actions.addStoryStep('note')}>{notesText.addNote}</Button>
        </div>
        {steps.length === 0 && <PanelNote size="body">{notesText.none}</PanelNote>}
      </PanelSection>
      <ol className={styles.steps}>
        {steps.map((step, i) => {
          // Steps after the current one are either in the future or on another branch.
          const isOpen = i <= currentStepIndex && step.moment.events === events;
          return (
            <li key={step.index} className={cx(isOpen && styles.open)}>
              <TextButton
                className={styles.step}
                aria-current={isOpen ? 'step' : undefined}
                onClick={() => goToStoryStep(step)}
              >
                <time>{formatClock(step.moment.now)}</time>
                <b>{step.question ? notesText.question : notesText.note}</b>
                {!isOpen && <span>{step.question?.text || step.note}</span>}
              </TextButton>
              {isOpen && <StepForm step={step} stepIndex={i} />}
            </li>
          );
        })}
      </ol>
      {scenario !== null && steps.length > 0 && (
        <PanelSection title={notesText.thisRun}>
          <NoteField
            label={notesText.name}
            value={scenario.title}
            maxLength={STORY_LIMITS.title}
            onChange={actions.setScenarioTitle}
          />
          <div className={styles.row}>
            <Button onClick={actions.startPresentation}>{notesText.present}</Button>
            <SaveAsScenario />
          </div>
        </PanelSection>
      )}
    </TabScrollArea>
  );
}
