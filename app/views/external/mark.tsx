import css from "./outside.module.css";

/** The icon for external clients. */
export function ExternalIcon() {
  return (
    <svg className={css["mark"]} viewBox="0 0 16 16" aria-hidden>
      <path d="M1 8h9M6.5 4l4 4-4 4M14 2v12" />
    </svg>
  );
}
