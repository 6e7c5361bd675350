import { createContext } from "react";

export interface CourseSolution {
  readonly isShown: boolean;
  readonly show: () => void;
}

/** Null where no solution is offered: in an author's challenge, and in an embed. */
export const CourseSolutionContext = createContext<CourseSolution | null>(null);
