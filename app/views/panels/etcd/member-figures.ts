/** A documented path from an earlier release. Add metrics in the file that it re-exports. */
export * from "../../live/panels/etcd/member-figures.ts";
