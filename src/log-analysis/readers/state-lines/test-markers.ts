/** Recognizes the lines with which test runners announce a test. */

export interface TestMarker {
  /**
   * A `description` comes from the test itself, possibly after it has started its servers. Go prints `pause` and
   * `resume` for tests that run in parallel.
   */
  readonly kind: 'start' | 'description' | 'end' | 'pause' | 'resume';
  readonly title: string | null;
}

/** The first group is the test's name. */
const PATTERNS: readonly (readonly [TestMarker['kind'], RegExp])[] = [
  // go test, and the tests of MIT's course 6.5840
  ['start', /=== RUN +(\S+)/],
  ['pause', /^=== PAUSE +(\S+)/],
  ['resume', /^=== CONT +(\S+)/],
  ['end', /^ *--- (?:PASS|FAIL|SKIP): (\S+)/],
  ['description', /^(Test(?: \(\w+\))?: .*?) ?\.\.\./],
  ['end', /^ *\.\.\. Passed|^(?:PASS|FAIL)$/],
  // pytest and unittest
  ['start', /^\S+\.py::(\S+)/],
  ['start', /^_{3,} (\S*[Tt]est\S*) _{3,}$/],
  ['start', /^(test\w*) \([\w.]+\)(?: \.\.\.|$)/],
  // cargo test
  ['start', /^test (\S+) \.\.\. (?!ok|FAILED|ignored)/],
  ['end', /^test (\S+) \.\.\. /],
  ['start', /^---- (\S+) stdout ----/],
  // Gradle, Maven and GoogleTest
  ['start', /^[\w.]+ > (.+) STARTED$/],
  ['end', /^[\w.]+ > (.+) (?:PASSED|FAILED)$/],
  ['start', /^(?:\[INFO\] )?Running ([\w.]+Tests?)$/],
  ['start', /^\[ RUN +\] (\S+)/],
  // Headings that people write themselves, such as "=== Test 2 ===" and "Running test: persistence"
  [
    'description',
    /^[-=#*]{2,20} ?((?:(?:begin|start|starting|running) )?test(?:.*[^-=#* ])?|(?:run|seed) #?\d+)[-=#* ]*$/i,
  ],
  ['description', /^((?:begin|start|starting|running) test\b.*|(?:test|run) #?\d+\b.*)/i],
];

/** Rejects nearly all other lines faster than the patterns would. */
const HINT = /^ *(?:[-_=#*]{2}|\.\.\. P|test|pass|fail|begin|start|(?:\[ |\[INFO\] )?run|[\w./\\-]+(?:::| > ))|=== /i;
const MAX_MARKER_LENGTH = 300;

export function findTestMarker(line: string): TestMarker | null {
  const text = line.slice(0, MAX_MARKER_LENGTH);
  if (!HINT.test(text)) return null;
  for (const [kind, pattern] of PATTERNS) {
    const match = pattern.exec(text);
    if (match !== null) return { kind, title: match[1] ?? null };
  }
  return null;
}
