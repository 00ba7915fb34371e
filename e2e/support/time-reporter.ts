import type { Reporter, TestCase, TestResult } from 'playwright/types/testReporter';
import { recordTime } from '#dev/testing/file-times.ts';

export default class TimeReporter implements Reporter {
  printsToStdio = (): boolean => false;

  onTestEnd({ location }: TestCase, { duration }: TestResult): void {
    recordTime(location.file, duration);
  }
}
