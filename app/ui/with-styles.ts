/** The build puts this around each `import()` (`.ci/lean.mjs`): a later part is never seen without its styles. */

/** Those of the document count as fetched: added again, they would win over later ones. */
const sheets = new Map<string, Promise<unknown>>(
  Array.from(document.querySelectorAll("link"), ({ href }) => [href, Promise.resolve()]),
);

export async function withStyles<T>(load: () => Promise<T>, paths: readonly string[] = [], base?: string): Promise<T> {
  await Promise.all(paths.map((path) => fetchSheet(new URL(path, base).href)));
  return await load();
}

function fetchSheet(href: string): Promise<unknown> {
  const sheet =
    sheets.get(href) ??
    new Promise((onload, reject) => {
      const onerror = (): void => {
        sheets.delete(href); // it can be asked for again
        reject(new Error(href));
      };
      document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href, onload, onerror }));
    });
  sheets.set(href, sheet);
  return sheet;
}
