/** A documented path from an earlier release. Add menu entries in the file that it re-exports. */
export * from "../live/cluster/member-menu.tsx";
