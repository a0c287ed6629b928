import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { IncomeRange } from '../../../../src/plan/types.ts';
import type { Point } from './chart-labels.ts';
import { type Chart, layOut } from './chart-layout.ts';

/** Colors only support the names of the zones. */
function toZoneClass({ status, hasCredit, silverVariant }: IncomeRange): string {
  if (status === 'other-program' || silverVariant === '02' || silverVariant >= '04') return 'more';
  return hasCredit === false ? 'less' : '';
}

const toPath = (lines: readonly (readonly Point[])[]): string =>
  lines.map((line) => (line.length > 0 ? `M${line.join(' ')}` : '')).join('');

/** The size of prices, as in `income.css`. */
const priceFont = '600 13px';

/** The monthly price by yearly income. It is drawn at its real size, so that its text is legible on a phone. */
export function IncomeChart(props: Pick<Chart, 'stops' | 'mark' | 'ages'> & { readonly label: string }) {
  const frame = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const element = frame.current;
    if (element === null) return;
    const observer = new ResizeObserver(() => setWidth(element.clientWidth));
    observer.observe(element);
    setWidth(element.clientWidth);
    return () => observer.disconnect();
  }, []);
  // On a small phone, this keeps the names of the silver variants in their zones.
  const fontSize = width < 340 ? 11 : 12;
  const measure = useMemo(() => toMeasure(fontSize), [fontSize]);
  const { top, bottom, height, zones, limits, pointers, lines, dot, labels } = layOut({
    ...props,
    width,
    measure,
  });
  const hasPrice = props.mark.stop.netPremium !== undefined;
  const guides = [...limits.map((x) => `M${x} ${top}V${bottom}`), `M0 ${bottom}H${width}`];
  return (
    <div class="income-chart" ref={frame}>
      <svg
        paint-order="stroke"
        font-size={fontSize}
        role="img"
        aria-label={props.label}
        viewBox={`0 0 ${width} ${height}`}
      >
        {zones.map(({ range, left, right }) => (
          <rect
            key={range.from}
            class={toZoneClass(range)}
            x={left}
            y={top}
            width={right - left}
            height={bottom - top}
          />
        ))}
        <path class="guide" d={guides.join('')} />
        <path class="pointer" d={toPath(pointers)} />
        <path d={toPath(lines)} />
        {/* Without a price, the mark is an open ring on the axis. A filled dot there would read as $0. */}
        <circle class={hasPrice ? undefined : 'open'} cx={dot[0]} cy={dot[1]} r={hasPrice ? 7 : 4} />
        {labels.map(({ text, x, y, isPrice }, at) => (
          <text key={`${at} ${text}`} class={isPrice ? 'amount' : undefined} x={x} y={y + 12}>
            {text}
          </text>
        ))}
      </svg>
    </div>
  );
}

function toMeasure(fontSize: number): Chart['measure'] {
  const context = document.createElement('canvas').getContext('2d');
  const { fontFamily } = getComputedStyle(document.body);
  return (text, isPrice) => {
    // Without a canvas, as in some private modes, a generous guess keeps labels apart.
    if (context === null) return 8 * text.length;
    context.font = `${isPrice ? priceFont : `${fontSize}px`} ${fontFamily}`;
    return context.measureText(text).width;
  };
}
