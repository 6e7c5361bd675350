/** The logo: a padlock inside a timer ring. */
export function Brand() {
  return (
    <svg width="1.25rem" height="1.25rem" viewBox="0 0 20 20" aria-hidden>
      <circle
        cx="10"
        cy="10"
        r="8.2"
        fill="none"
        stroke="currentColor"
        strokeWidth="1.6"
        strokeDasharray="38 14"
        transform="rotate(-120 10 10)"
      />
      <rect x="6.6" y="8.6" width="6.8" height="5.4" rx="1.3" fill="currentColor" />
      <path d="M7.9 8.6V7.3a2.1 2.1 0 0 1 4.2 0v1.3" fill="none" stroke="currentColor" strokeWidth="1.3" />
    </svg>
  );
}
