/** Nobody holds anything. */
import { NoTruth, type Truth } from "../../truth.ts";

export const truth = (): Truth => new NoTruth();
