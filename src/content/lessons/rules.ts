/** The rule that each lesson teaches, which the lesson's last screen, the recap and the article state. */
import { RULES_IN_COURSE } from '../essay/course.ts';
import { ESSAY_RULES } from '../essay/rules.ts';
import rulesJson from './rules.json?raw';
import type { Lesson } from './types.ts';

export interface LessonRule {
  readonly name: string;
  readonly detail: string;
  /** A sentence with the rule's number and name in "Invent Raft", or '' if it is not one of those six. */
  readonly inEssay: string;
}

/** An entry has no `detail` if the lesson's first task with a rule already states it. */
const RULES = JSON.parse(rulesJson) as Readonly<Record<string, { readonly name: string; readonly detail?: string }>>;

/** Returns null for a lesson outside the syllabus, such as the tour. */
export function ruleOf({ id, steps }: Lesson): LessonRule | null {
  const rule = RULES[id];
  const detail = rule?.detail ?? steps.find(({ task }) => task?.rule)?.task?.rule;
  return rule && detail ? { name: rule.name, detail, inEssay: describeEssayRule(id) } : null;
}

function describeEssayRule(id: string): string {
  const index = RULES_IN_COURSE.findIndex(({ lessonId }) => lessonId === id);
  return index < 0 ? '' : `Rule ${index + 1} of Invent Raft: ${ESSAY_RULES[index]!.name}`;
}
