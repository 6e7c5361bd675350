/** The parts of the search index that are files of their own, so that Learn stays small. */

/** One section of a page, or one term of the glossary. */
export interface ManualEntry {
  /** From the site's root. */
  readonly path: string;
  readonly anchor: string;
  readonly title: string;
  readonly lead: string;
  /** Only a term has it. */
  readonly chineseLead?: string;
  readonly weight: number;
  readonly words: string;
}

/** Each file's content, by its folder. */
interface IndexFiles {
  readonly docs: readonly ManualEntry[];
  /** The HTML of the rows that take long to simulate: cases, comparisons and sliders. */
  readonly cases: string;
}

/** The pages' policy forbids `fetch`, so the file is a script. */
export function indexFile<Folder extends keyof IndexFiles>(
  folder: Folder,
  content: IndexFiles[Folder],
): [path: string, script: string] {
  return [
    `/${folder}/search.js`,
    `dispatchEvent(new CustomEvent("lockstep-${folder}",{detail:${JSON.stringify(content)}}))`,
  ];
}

/** Resolves to null if the file does not load, and the search then goes on without it. */
export function loadIndexFile<Folder extends keyof IndexFiles>(folder: Folder): Promise<IndexFiles[Folder] | null> {
  return new Promise((resolve) => {
    addEventListener(`lockstep-${folder}`, (event) => resolve((event as CustomEvent<IndexFiles[Folder]>).detail));
    const script = Object.assign(document.createElement("script"), { src: `../${folder}/search.js` });
    for (const type of ["load", "error"]) script.addEventListener(type, () => resolve(null));
    document.head.append(script);
  });
}
