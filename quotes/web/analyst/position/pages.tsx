import { Link } from '../../../../web/ui/parts.tsx';

export function Pages({ page, last }: { readonly page: number; readonly last: number }) {
  if (page === 1 && last === 1) return null;
  return (
    <nav class="pages row" aria-label="Pages">
      {page > 1 && (
        <Link to={{ page: `${Math.min(page - 1, last)}` }} class="button">
          Previous
        </Link>
      )}
      <span>
        Page {page} of {last}
      </span>
      {page < last && (
        <Link to={{ page: `${page + 1}` }} class="button">
          Next
        </Link>
      )}
    </nav>
  );
}
