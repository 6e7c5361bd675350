/** Schemas and UI strings for site commands. */
import { SITES_MAX } from "../../sites.ts";
import type { MetadataTable } from "../entry.ts";
import { integer } from "../ranges.ts";

export const SITES_METADATA = {
  "lose-site": {
    range: { site: integer(0, SITES_MAX - 1) },
    generators: "a fuzz run has no sites",
    strings: {
      "command.lose-site": ["Lose this site", "让这个站点断电"],
      "note.site-lost": ["The site {site} is lost.", "站点 {site} 断电。"],
      "fault.site-lost": ["site lost", "站点断电"],
    },
  },
  "restore-site": {
    range: { site: integer(0, SITES_MAX - 1) },
    generators: "a fuzz run has no sites",
    strings: {
      "command.restore-site": ["Bring this site back", "恢复这个站点"],
      "note.site-restored": ["The site {site} is back.", "站点 {site} 恢复。"],
      "fault.site-restored": ["site back", "站点恢复"],
    },
  },
} as const satisfies Partial<MetadataTable>;
