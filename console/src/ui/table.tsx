import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { formatNumber } from "../text/amounts";

export interface Column<Row> {
  readonly title: string;
  readonly cell: (row: Row) => ComponentChildren;
  /** prose: sentences, left out if no row has one. actions: buttons, without a heading. */
  readonly kind?: "prose" | "actions";
}

interface TableProps<Row> {
  /** For screen readers. */
  readonly label: string;
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  readonly keyOf: (row: Row) => string;
  /** How many rows are drawn before the reader asks for more. */
  readonly firstRows?: number;
}

const moreRows = 200;

/** The first column names the row. On a phone each row becomes a small card. */
export function Table<Row>(props: TableProps<Row>): VNode {
  const { label, rows, keyOf, firstRows = 50 } = props;
  const [shown, setShown] = useState(firstRows);
  const hidden = rows.length - shown;
  const columns = props.columns.filter(({ kind, cell }) => kind !== "prose" || rows.some(cell));
  return (
    <div class="card table">
      <table aria-label={label}>
        <thead>
          <tr>
            {columns.map(({ title, kind }) => (
              <th scope="col">
                <span class={kind === "actions" ? "unseen" : undefined}>{title}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, shown).map((row) => (
            <tr key={keyOf(row)}>
              {columns.map(({ title, cell, kind }, index) =>
                index === 0 ? (
                  <th scope="row">{cell(row)}</th>
                ) : (
                  <td class={kind && `cell-${kind}`} data-title={title}>
                    {cell(row)}
                  </td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
      {hidden > 0 && (
        <button class="more" onClick={() => setShown(shown + moreRows)}>
          Show more ({formatNumber(hidden)} left)
        </button>
      )}
    </div>
  );
}
