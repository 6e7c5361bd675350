/** The three pages that Learn offers beside its course, each for one thing that people come to do. */
import type { StoryOutcome } from "../../../../engine/api/catalogue.ts";
import type { Page } from "../compare/compare-pages.tsx";
import { Bilingual, ENGLISH } from "../messages.tsx";
import type { PageEntry } from "../rows.tsx";
import { Chooser } from "./chooser.tsx";
import { DOOR_MESSAGES, type DoorMessages } from "./messages.ts";
import { Publish } from "./publish.tsx";
import { Safe } from "./safe.tsx";

export const DOORS = ["which-lock", "is-my-lock-safe", "docs-and-talks"] as const;

/** The strings by which the search finds each page. */
const TEXTS: Readonly<Record<(typeof DOORS)[number], readonly (keyof DoorMessages)[]>> = {
  "which-lock": ["questions", "answers"],
  "is-my-lock-safe": ["safeAbout", "reportCard", "explore", "gateway"],
  "docs-and-talks": ["embed", "own"],
};

const textIn = (value: unknown): string =>
  typeof value === "object" && value !== null ? Object.values(value).map(textIn).join(" ") : String(value);

/** The search needs each word once, and the list has a size limit. */
const distinctWords = (text: string): string =>
  [...new Set(text.toLowerCase().split(/[\s,:;，。：；]+|\.(?:\s|$)/))].join(" ");

export const doorEntries = (): PageEntry[] =>
  DOORS.map((id) => ({
    id,
    path: `stories/${id}/`,
    kind: "guide",
    title: ({ doors }) => doors[id][0] ?? "",
    about: ({ doors }) => doors[id][1] ?? "",
    more: distinctWords(textIn(Object.values(DOOR_MESSAGES).map((messages) => TEXTS[id].map((key) => messages[key])))),
  }));

export function doorPages(stories: readonly StoryOutcome[]): Page[] {
  const contents = [<Chooser key="" />, <Safe key="" />, <Publish key="" stories={stories} />];
  return doorEntries().map(({ id, path, title, about }, i) => ({
    path: `/${path}`,
    root: "../../",
    title,
    description: about(ENGLISH),
    main: (
      <main className="single guide" data-door={id}>
        <h1>
          <Bilingual render={title} />
        </h1>
        {contents[i]}
      </main>
    ),
  }));
}
