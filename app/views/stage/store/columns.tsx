import css from "./store.module.css";

/** Gives a table the columns of the revision axis. The headings are for screen readers, because the axis shows them. */
export function Columns({ headings }: { readonly headings: readonly [string, string, string] }) {
  return (
    <>
      <colgroup>
        <col className={css["nameColumn"]} />
        <col className={css["axisColumn"]} />
        <col />
      </colgroup>
      <thead>
        <tr>
          {headings.map((heading) => (
            <th key={heading} scope="col">
              <span className="sr-only">{heading}</span>
            </th>
          ))}
        </tr>
      </thead>
    </>
  );
}
