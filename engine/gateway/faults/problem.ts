/** A fault line that cannot be used. The message says why, and what to write instead. */
export class FaultProblem extends Error {
  override readonly name = "FaultProblem";
}
