import { encodeQrCode } from '../../components/sharing/qr-code.ts';
import styles from './print.module.css';
import { handoutText } from './text.ts';

export interface HandoutLink {
  /** '' where nobody else could open it. */
  readonly link: string;
  readonly opens: keyof typeof handoutText.opens;
}

/** The way from the paper back to the run. */
export function HandoutFooter({ link, opens }: HandoutLink) {
  if (link === '') return null;
  const code = encodeQrCode(link);
  return (
    <footer className={styles.foot}>
      {code && (
        <svg
          viewBox={`0 0 ${code.size} ${code.size}`}
          shapeRendering="crispEdges"
          role="img"
          aria-label={handoutText.code}
        >
          <path d={code.path} />
        </svg>
      )}
      <p>
        {handoutText.opens[opens]}
        <br />
        <span>{link}</span>
      </p>
    </footer>
  );
}
