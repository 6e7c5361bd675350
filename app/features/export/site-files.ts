import { loadPlayerFile, type ReadPlayerFile } from "../../shared/player/files.ts";
import { siteUrl } from "../../shared/url/site.ts";

const VERSIONED = /\.[\da-f]{8}\.js$/;

/** Reads a player file of this site. Unless its name has a version, a cached copy may be from an earlier deployment. */
export const readFromSite: ReadPlayerFile = (path) =>
  loadPlayerFile(path, siteUrl(VERSIONED.test(path) ? path : `${path}?t=${Date.now()}`));
