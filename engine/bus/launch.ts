/**
 * Types for starting a member from the console, from its own disk or from an image such as a restored backup.
 *
 * A simulation has one cluster. An image of a different cluster replaces it: the old machines are removed with their
 * disks and messages, so two clusters never meet.
 */
import type { ProcessId } from "./command.ts";

export type LaunchFlags = Readonly<Record<string, number>>;

export interface Launch {
  readonly machine: ProcessId;
  /** Settings for the member's service, which hold until the next launch. */
  readonly flags?: LaunchFlags;
  /** The member founds a cluster of its own from its disk, like `etcd --force-new-cluster`. */
  readonly isAlone?: true;
  /** Files that replace the contents of the disk. */
  readonly image: {
    /** Equal for the images that make up one cluster. */
    readonly cluster: string;
    readonly files: readonly { readonly name: string; readonly bytes: Uint8Array }[];
  } | null;
}

/** The result, delivered to the requester as a message. */
export type LaunchResult = "started" | "founded" | "already-running" | "forced" | "no-data";

/** A cluster that was bootstrapped from images, and the machines that have received theirs. */
export interface Founding {
  readonly cluster: string;
  readonly machines: readonly ProcessId[];
  /** The incarnation of its only machine that must remove the other members from its log. */
  readonly forcedAt?: number;
}

/** Whether the launch starts a new cluster. Reusing an image on a machine rolls the cluster back, which counts too. */
export function startsNewCluster({ machine, image }: Launch, founding: Founding | null): boolean {
  return image !== null && (image.cluster !== founding?.cluster || founding.machines.includes(machine));
}
