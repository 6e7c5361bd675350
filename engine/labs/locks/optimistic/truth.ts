/** Nobody holds anything. */
import { NoTruth, type Truth } from "../../../systems/contract/truth.ts";

export const truth = (): Truth => new NoTruth();
