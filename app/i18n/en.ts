/**
 * English for the engine's codes, which defines the keys. A key that another language lacks fails the build. `{name}`
 * is a typed parameter. A value may be an object of plural forms, selected by the parameter `count`.
 * A new note, rule or refusal needs only its key: `note.<what>`, `rule.<rule>` or `refusal.<rule>`. A rule may add a
 * `.plain` key, which is used when its parameters are unknown.
 */
import { commandStrings, type NeededKey } from "../../engine/api/strings.ts";
import { enSystems } from "../../engine/systems/all/en.ts";
import { enFirst } from "./en-first.ts";
import { enLabNotes } from "./en-lab-notes.ts";
import { enLabs } from "./en-labs.ts";
import { enRest } from "./en-rest.ts";

export const en = {
  ...enFirst,
  ...enRest,
  ...commandStrings("en"),
  ...enSystems,
  ...enLabs,
  ...enLabNotes,
} satisfies Record<NeededKey, unknown>;
