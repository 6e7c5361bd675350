/**
 * A member's machine is started from a console, with what its disk holds or with files that are put there.
 *
 * A world has one cluster. Files of another one found it anew: the old machines are taken away with their disks and
 * their messages, so two clusters never meet.
 */
import type { ProcessId } from "./command.ts";

export interface Launch {
  readonly machine: ProcessId;
  /** In place of what its disk holds. */
  readonly image: {
    /** Equal for the images that make up one cluster. */
    readonly cluster: string;
    readonly files: readonly { readonly name: string; readonly bytes: Uint8Array }[];
  } | null;
}

/** The machine's answer, which comes as a message. */
export type Launched = "started" | "founded" | "already-running";

/** A cluster that was founded from images, and the machines that have had theirs. */
export interface Founding {
  readonly cluster: string;
  readonly machines: readonly ProcessId[];
}

/** An image that is used a second time turns the cluster back to it, which is a new cluster too. */
export function founds({ machine, image }: Launch, founding: Founding | null): boolean {
  return image !== null && (image.cluster !== founding?.cluster || founding.machines.includes(machine));
}
