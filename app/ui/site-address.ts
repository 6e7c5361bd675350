/** Addresses within the site. */

const LOOKS = ["lang", "theme", "present"];

/** Another page of the site, in the language and the theme that this one is read in. */
export function siteAddress(path: string, lang: string, theme: string): string {
  return `${path}?${new URLSearchParams({ lang, ...(theme !== "auto" && { theme }) }).toString()}`;
}

/** Makes the address name this run in place of the one before, so that a reload stays. */
export function showInAddress(run: Readonly<Record<string, string>>): void {
  const looks = [...new URLSearchParams(location.search)].filter(([name]) => LOOKS.includes(name));
  history.replaceState(null, "", `?${new URLSearchParams([...Object.entries(run), ...looks]).toString()}`);
}
