/** The player's file format, for the build. */
export * from "../../app/shared/player/files.ts";
export * from "../../app/shared/player/manifest.ts";
export * from "../../app/shared/player/page.ts";
