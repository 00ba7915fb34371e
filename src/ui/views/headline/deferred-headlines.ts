/** These headlines load together and on demand, because they import narration that the first screen doesn't need. */
export { EventHeadline } from '../spacetime/EventHeadline.tsx';
export { PerspectiveHeadline } from './PerspectiveHeadline.tsx';
