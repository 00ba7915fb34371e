import styles from './print.module.css';

/** In a tree of its own: the page's style sheets would paint it anew. */
export function PrintedPicture({ picture }: { readonly picture: SVGSVGElement }) {
  const place = (element: HTMLDivElement | null) => {
    if (!element) return;
    const tree = element.shadowRoot ?? element.attachShadow({ mode: 'open' });
    Object.assign(picture.style, { display: 'block', width: '100%', height: 'auto', maxHeight: 'inherit' });
    tree.replaceChildren(picture);
  };
  return <div className={styles.picture} ref={place} />;
}
