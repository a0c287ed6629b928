import { useState } from 'preact/hooks';
import { ignore } from '../../../../files/columns/corrections.ts';
import { parseMeaning, type Target, writeMeaning } from '../../../../files/plans/catalog/meanings.ts';
import { correctColumns } from '../session.ts';
import { TargetControls } from './target-controls.tsx';

const unused: Target = { name: ignore };
const sides = ['Before /', 'After /'] as const;

/** Returns a target for each menu. A column, and each side of a split one, has a menu even if it is not used. */
function listMenus(targets: readonly Target[]): Target[] {
  const halves = targets.some(({ half }) => half !== undefined) ? ([0, 1] as const) : [undefined];
  return halves.flatMap((half) => {
    const ofHalf = targets.filter((target) => target.half === half);
    return ofHalf.length > 0 ? ofHalf : { ...unused, half };
  });
}

/** The controls that say which values of a plan one column fills. */
export function Meaning({ header, meaning }: { readonly header: string; readonly meaning: string }) {
  const [isAdding, setAdding] = useState(false);
  const targets = parseMeaning(meaning) ?? [];
  const menus = [...listMenus(targets), ...(isAdding ? [unused] : [])];
  const isSplit = targets.some(({ half }) => half !== undefined);
  const change = (changed: readonly Target[]) => {
    setAdding(false);
    correctColumns({ header, meaning: writeMeaning(changed.filter(({ name }) => name !== ignore)) });
  };
  const toggleSplit = () =>
    change(
      targets
        .filter(({ half }) => half !== 1)
        .map((target) => ({ ...target, half: isSplit ? undefined : 0 })),
    );
  return (
    <div class="meaning">
      <div>
        {menus.map((target, at) => {
          const side = target.half === undefined ? undefined : sides[target.half];
          return (
            <div key={at} class="target">
              {side && <small>{side}</small>}
              <TargetControls
                header={header}
                subject={at === 0 ? header : `${header} (${at + 1})`}
                target={target}
                onChange={(changed) => change(menus.map((each) => (each === target ? changed : each)))}
              />
            </div>
          );
        })}
      </div>
      {targets.length > 0 && (
        <div class="row">
          {!isSplit && (
            <button type="button" class="link" onClick={() => setAdding(true)}>
              Also read as
            </button>
          )}
          <button type="button" class="link" onClick={toggleSplit}>
            {isSplit ? 'Don’t split' : 'Split at /'}
          </button>
        </div>
      )}
    </div>
  );
}
