import styles from './print.module.css';

/** Puts the picture in a shadow root, so that the page's style sheets don't restyle it. */
export function PrintedPicture({ picture }: { readonly picture: SVGSVGElement }) {
  const mount = (element: HTMLDivElement | null) => {
    if (!element) return;
    const root = element.shadowRoot ?? element.attachShadow({ mode: 'open' });
    Object.assign(picture.style, { display: 'block', width: '100%', height: 'auto', maxHeight: 'inherit' });
    root.replaceChildren(picture);
  };
  return <div className={styles.picture} ref={mount} />;
}
