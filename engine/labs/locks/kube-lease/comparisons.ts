/** Story ids for Kubernetes leader election, by comparison table: pauses, partitions, clock faults and more. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "holder-dies": ["holder-dies-kube"],
  pause: [["pause-kube", "pause-kube-fenced"]],
  "leader-dies": ["leader-dies-kube"],
  "power-cut": ["power-cut-kube"],
  clocks: ["kube-clock-jumps", "kube-fast-clock"],
  "kube-cut-off": ["kube-cut-off", "kube-carries-on", "kube-release-delays", "kube-fast-clock"],
};
