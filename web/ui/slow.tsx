import { useEffect, useState } from 'preact/hooks';
import { t } from '../language.ts';
import { readQuery } from '../navigation/location.ts';
import { findAudience } from '../views.ts';

const patienceMs = 10_000;

/**
 * Shown while something loads. After a while, it offers a shopper to try again. That is a reload, which ends every request
 * that hangs, and keeps a shopper's answers. Other views may have work that it would lose.
 */
export function Slow() {
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), patienceMs);
    return () => clearTimeout(timer);
  }, []);
  if (!isLate || findAudience(readQuery()) !== 'shoppers') return null;
  return (
    <p role="alert" class="card note part row failure">
      {t('This is taking longer than usual. Check your connection.')}
      <button type="button" class="push" onClick={() => location.reload()}>
        {t('Try again')}
      </button>
    </p>
  );
}
