const LOOKS = ["lang", "theme", "present"];

/** Makes the address name this run in place of the one before, so that a reload stays. */
export function showInAddress(run: Readonly<Record<string, string>>): void {
  const looks = [...new URLSearchParams(location.search)].filter(([name]) => LOOKS.includes(name));
  history.replaceState(null, "", `?${new URLSearchParams([...Object.entries(run), ...looks]).toString()}`);
}
