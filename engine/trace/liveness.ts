/** `panicked`: its code threw or hung; the view has the error. */
export type ProcessLiveness = "running" | "paused" | "crashed" | "panicked";
