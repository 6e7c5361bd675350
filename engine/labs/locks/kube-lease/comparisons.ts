/** Story ids for Kubernetes leader election, by comparison table: pauses, partitions, clock faults and more. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "holder-dies": ["holder-dies-kube"],
  // A nested pair is one row of the table: the same run without and with fencing.
  pause: [["pause-kube", "pause-kube-fenced"]],
  "leader-dies": ["leader-dies-kube"],
  "power-cut": ["power-cut-kube"],
  clocks: ["kube-clock-jumps", "kube-fast-clock"],
  "kube-cut-off": ["kube-cut-off", "kube-carries-on", "kube-release-delays", "kube-fast-clock"],
};
