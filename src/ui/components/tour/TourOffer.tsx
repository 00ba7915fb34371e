import { useEffect, useState } from 'react';
import { Button, IconButton, icons } from '../../kit/controls/index.ts';
import { useStore } from '../../store/index.ts';
import {
  dismissTourOffer,
  hasOpenedContent,
  isFirstVisit,
  startTour,
  dismissTourOfferOnOpen,
  tourText,
} from './first-visit.ts';
import styles from './TourOffer.module.css';

/** An unobtrusive line that offers the tour to first-time visitors. */
export function TourOffer() {
  const hasOpenedOtherContent = useStore(hasOpenedContent);
  const [declined, setDeclined] = useState(false);
  useEffect(dismissTourOfferOnOpen, []);
  if (hasOpenedOtherContent || declined || !isFirstVisit()) return null;
  const decline = () => {
    dismissTourOffer();
    setDeclined(true);
  };
  return (
    <div role="group" aria-label={tourText.offer} className={styles.offer}>
      <p>{tourText.offer}</p>
      <Button onClick={startTour}>{tourText.tour}</Button>
      <IconButton label={tourText.decline} variant="quiet" onClick={decline}>
        <icons.Cross />
      </IconButton>
    </div>
  );
}
