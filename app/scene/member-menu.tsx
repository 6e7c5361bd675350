/** A documented path from an earlier release. Add menu entries in the file that it re-exports. */
export * from "../views/live/cluster/member-menu.tsx";
