import { act } from '@testing-library/react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';

test('a root that the page creates itself is unmounted after the test', () => {
  const container = document.createElement('div');
  act(() => createRoot(container).render(<p>Playing</p>));
  expect(container).toHaveTextContent('Playing');
  onTestFinished(() => void expect(container).toBeEmptyDOMElement());
});

test('localStorage is the page’s, even if Node has its own', () => expect(localStorage).toBeInstanceOf(Storage));
